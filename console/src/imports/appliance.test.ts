import { expect, it } from "vitest";
import { readAppliance } from "./appliance";

const ovf = `<Envelope xmlns="urn:ovf" xmlns:o="urn:ovf"><File o:id="f" o:href="a.vmdk"/><Disk o:diskId="d" o:fileRef="f"/>
  <VirtualSystem o:id="web1"><OperatingSystemSection o:osType="windows9_64Guest"/><Config key="firmware" value="efi"/>
  <Item><ResourceType>4</ResourceType><AllocationUnits>byte * 2^30</AllocationUnits>
    <VirtualQuantity>4</VirtualQuantity></Item>
  <Item><ResourceType>10</ResourceType><Connection>VM Network</Connection></Item>
  <Item><ResourceType>17</ResourceType><HostResource>ovf:/disk/d</HostResource></Item></VirtualSystem></Envelope>`;

function member(name: string, content: string): string {
  const header = name.padEnd(124, "\0") + content.length.toString(8);
  return header.padEnd(512, "\0") + content.padEnd(Math.ceil(content.length / 512) * 512, "\0");
}

const ova = member("a.ovf", ovf) + member("a.mf", `SHA256(a.vmdk)= ${"AB".repeat(32)}`) + member("a.vmdk", "the disk");

it("an OVA gives its hardware, its disks and their checksums", async () => {
  const read = await readAppliance(new File([ova], "a.ova"));
  expect(read).toMatchObject({
    name: "web1",
    memoryBytes: 2 ** 32,
    firmware: "uefi",
    windows: true,
    networks: ["VM Network"],
    disks: [{ sha256: "ab".repeat(32) }],
  });
  expect(await read.disks[0]?.content.text()).toBe("the disk");
});

it("an OVA that is cut short is refused", async () => {
  await expect(readAppliance(new File([ova.slice(0, -510)], "a.ova"))).rejects.toThrow("no whole tar file");
});
