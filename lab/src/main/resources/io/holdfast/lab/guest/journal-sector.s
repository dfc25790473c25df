# A guest of one boot sector. It keeps the journal of init.c, with two records a second, and acknowledges each on its
# serial console. Sector 1 holds a record with the VM's name, and the journal begins at sector 2.
# With the symbol BREAK_AFTER, it does what KVM can't emulate when the journal has that many records.
        .code16
        .set RECORD, 0x8000
        .set BOOT_ID, RECORD + 40
        .set SEQUENCE, RECORD + 88
        .set SLOT, RECORD + 96
        .set CRC, RECORD + 508
        .set SCRATCH, 0x8200
        .set ORIGIN, 0x7c00
        .set READ, 0x42
        .set WRITE, 0x43

        xor %ax, %ax
        mov %ax, %ds
        mov %ax, %es
        mov %ax, %ss
        mov $ORIGIN, %sp
        cld
        sti
        mov $1, %bx
        mov $RECORD, %di
        mov $READ, %ah
        call disk

        # The time stamp counter tells this boot from others. It fills the first letters of the boot id.
        rdtsc
        mov $BOOT_ID, %di
        mov $6, %esi
        mov $12, %cx
1:      xor %edx, %edx
        div %esi
        add $'a', %dl
        mov %dl, (%di)
        inc %di
        loop 1b

        # A binary search leaves the last sector with a record in bx.
        mov $SCRATCH, %di
        mov $0x4000, %cx
1:      add %cx, %bx
        mov $READ, %ah
        call disk
        mov RECORD, %eax
        cmp %eax, (%di)
        je 2f
        sub %cx, %bx
2:      shr %cx
        jnz 1b

next:   incw SEQUENCE
        lea -1(%bx), %ax
        mov %ax, SLOT
        inc %bx
        call checksum
        mov $RECORD, %di
        mov $WRITE, %ah
        call disk
        call acknowledge
.ifdef BREAK_AFTER
        cmpw $BREAK_AFTER - 1, SLOT
        jne 2f
        # A load of the FPU from VGA memory.
        mov $0xb800, %ax
        mov %ax, %es
        fninit
        flds %es:0
1:      hlt
        jmp 1b
2:
.endif
        mov $9, %cx
1:      hlt
        loop 1b
        jmp next

# Reads or writes (ah) sector bx at di, until the BIOS says that it is done.
disk:   pushal
        pushl $0
        pushw $0
        push %bx
        push %ds
        push %di
        pushw $1
        pushw $16
        mov %sp, %si
        mov $0, %al
        mov $0x80, %dl
        int $0x13
        lea 16(%si), %sp
        popal
        jc disk
        ret

checksum:
        or $-1, %eax
        mov $RECORD, %si
1:      xor (%si), %al
        mov $8, %cx
2:      shr %eax
        jnc 3f
        xor $0xedb88320, %eax
3:      loop 2b
        inc %si
        cmp $CRC, %si
        jne 1b
        not %eax
        mov %eax, CRC
        ret

# Says "ACK <boot id> <sequence>".
acknowledge:
        mov $SCRATCH, %di
        mov $0x204b4341, %eax
        stosl
        mov $BOOT_ID, %si
        mov $36, %cx
        rep movsb
        mov $' ', %al
        stosb
        mov SEQUENCE, %ax
        mov $10, %si
1:      xor %dx, %dx
        div %si
        push %dx
        inc %cx
        test %ax, %ax
        jnz 1b
1:      pop %ax
        add $'0', %al
        stosb
        loop 1b
        mov $'\n', %al
        stosb
        mov $SCRATCH, %si
        mov %di, %cx
        sub %si, %cx
        mov $0x3f8, %dx
        rep outsb
        ret

        .org 510
        .word 0xaa55
