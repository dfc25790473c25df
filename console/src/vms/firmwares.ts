/** The choices of a form. They read the same in every language. */
export const firmwares = [
  { value: "bios", label: "BIOS" },
  { value: "uefi", label: "UEFI" },
  { value: "secure-boot", label: "UEFI, Secure Boot" },
];

export const armFirmwares = firmwares.filter(({ value }) => value === "uefi");
