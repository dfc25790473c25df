#!/bin/bash
# disk.sh FOLDER [SOURCE]: makes FOLDER/disk.raw, from which UEFI boots SOURCE, or the guest.c beside this script.
set -euo pipefail
source=$(realpath "${2:-$(dirname "$0")/guest.c}")
mkdir -p "$1"
cd "$1"
gcc -Os -ffreestanding -fno-stack-protector -fno-asynchronous-unwind-tables -fcf-protection=none -mgeneral-regs-only \
  -fpie -mno-red-zone -c "$source" -o guest.o
echo 'SECTIONS { .data 0x1000 : { *(.text*) *(.rodata*) *(.data*) *(.bss*) }
  .reloc ALIGN(0x1000) : { *(.reloc) } /DISCARD/ : { *(*) } }' >guest.ld
ld --no-warn-rwx-segments -z noexecstack -e start -T guest.ld -o guest.elf guest.o
objcopy --strip-all --target efi-app-x86_64 guest.elf BOOTX64.EFI
truncate -s 1M disk.raw
mformat -i disk.raw -T 2048 -h 1 -s 32 ::
mmd -i disk.raw EFI EFI/BOOT
mcopy -i disk.raw BOOTX64.EFI ::EFI/BOOT/
