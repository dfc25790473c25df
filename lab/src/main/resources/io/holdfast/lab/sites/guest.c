// A guest without an operating system, for a PC with two virtio disks. NumberedGuest.java is its model.
// It writes numbered blocks to both disks in turn, one at a time, at most RATE a second. Each disk has SLOTS places.
// Its serial console says, in hex:
//   B boot slots highest writer damaged digest   what it has found on the disks
//   W boot number                                that write is on the disk
//   F boot number                                a disk has answered with an error
typedef unsigned char u8;
typedef unsigned short u16;
typedef unsigned u32;

// Reads the rest of the program. The stack lies in a page without code, which keeps emulation fast.
asm(".section .boot, \"ax\"\n"
    ".globl start\n"
    "start: cli; xor %ax, %ax; mov %ax, %ds; mov %ax, %es; mov %ax, %ss; mov $0x7000, %esp\n"
    "  mov $packet, %si; mov $0x42, %ah; int $0x13; cli; ljmp $0, $run\n"
    "tick: push %ax; mov $0x20, %al; out %al, $0x20; pop %ax; iret\n"
    "packet: .word 16, 8, 0x7e00, 0; .quad 1\n"
    ".org 510; .word 0xaa55; .text");
extern char tick[];

// A block has BLOCK bytes, and the places lie STRIDE sectors apart.
enum { WORDS = BLOCK / 4, FIRST_SECTOR = 2048, AT_ONCE = STRIDE == 8 ? 64 : 1, BUFFER = 0x10000 };
enum { SLOWEST_TICKS = 19 };
enum { SERIAL = 0x3f8, ACPI_STATUS = 0x600, ACPI_ENABLE = 0x602, ACPI_CONTROL = 0x604, POWER_BUTTON = 0x100 };

// A disk of legacy virtio, with its only request. Its queue lies in a segment of its own.
typedef volatile struct {
  u32 queue, available, used;
  u32 header[4];
  u16 port;
  u8 status;
} Disk;
#define DISKS ((Disk *)0x9000)
#define QUEUE(type, offset) (*(volatile __seg_gs type *)(16 + (offset)))

static void out8(u16 port, u8 value) { asm volatile("outb %0, %1" : : "a"(value), "d"(port)); }
static void out16(u16 port, u16 value) { asm volatile("outw %0, %1" : : "a"(value), "d"(port) : "memory"); }
static void out32(u16 port, u32 value) { asm volatile("outl %0, %1" : : "a"(value), "d"(port)); }
static u8 in8(u16 port) { u8 value; asm volatile("inb %1, %0" : "=a"(value) : "d"(port)); return value; }
static u16 in16(u16 port) { u16 value; asm volatile("inw %1, %0" : "=a"(value) : "d"(port)); return value; }
static u32 in32(u16 port) { u32 value; asm volatile("inl %1, %0" : "=a"(value) : "d"(port)); return value; }

static void put(char letter) {
  while (!(in8(SERIAL + 5) & 0x20)) {}
  out8(SERIAL, letter);
}

static void hex(u32 value) {
  if (value >> 4) hex(value >> 4);
  put("0123456789abcdef"[value & 15]);
}

static void say(char kind, int count, const u32 *values) {
  put(kind);
  while (count--) put(' '), hex(*values++);
  put('\n');
}

static void ticks(u32 each_second) {
  u32 divisor = 1193182 / each_second;
  out8(0x43, 0x34), out8(0x40, divisor), out8(0x40, divisor >> 8);
}

static u32 pci(u32 device, u32 offset) {
  out32(0xcf8, 1u << 31 | device << 8 | offset);
  return in32(0xcfc);
}

static void choose(Disk *disk) { asm volatile("mov %w0, %%gs" : : "r"(disk->queue / 16 - 1) : "memory"); }

// It accepts no feature, so a write is answered only when it is flushed.
static void find_disks(void) {
  Disk *disk = DISKS;
  for (u32 device = 0; disk < DISKS + 2 && device < 0x10000; device++) {
    if (pci(device, 0) != 0x10011af4) continue;
    out16(0xcfc, pci(device, 4) | 5);
    u16 port = pci(device, 0x10) & ~3;
    out8(port + 18, 0), out8(port + 18, 3), out32(port + 4, 0), out16(port + 14, 0);
    u32 size = in16(port + 12);
    disk->port = port, disk->queue = 0x60000 + (disk - DISKS) * 0x10000;
    disk->available = 16 * size, disk->used = (18 * size + 6 + 4095) & ~4095;
    choose(disk);
    for (u32 at = 0; at <= disk->used; at += 4) QUEUE(u32, at) = 0;
    QUEUE(u16, disk->available) = 1; // No interrupts.
    out32(port + 8, disk->queue >> 12), out8(port + 18, 7);
    disk++;
  }
}

static void part(int index, u32 address, u32 length, u16 flags) {
  QUEUE(u32, 16 * index) = address, QUEUE(u32, 16 * index + 8) = length;
  QUEUE(u16, 16 * index + 12) = flags, QUEUE(u16, 16 * index + 14) = index + 1;
}

static int transfer(Disk *disk, u32 write, u32 slot, u32 blocks) {
  choose(disk);
  disk->header[0] = write, disk->header[2] = FIRST_SECTOR + slot * STRIDE, disk->header[3] = 0;
  part(0, (u32)disk->header, 16, 1);
  part(1, BUFFER, blocks * BLOCK, write ? 1 : 3);
  part(2, (u32)&disk->status, 1, 2);
  u16 asked = ++QUEUE(u16, disk->available + 2);
  out16(disk->port + 16, 0);
  do asm volatile("sti; hlt; cli" : : : "memory");
  while (QUEUE(u16, disk->used + 2) != asked);
  return disk->status == 0;
}

// That block of the buffer.
static volatile __seg_fs u32 *block(u32 index) {
  asm volatile("mov %w0, %%fs" : : "r"((BUFFER + index * BLOCK) / 16 - 1) : "memory");
  return (volatile __seg_fs u32 *)16;
}

static u32 slot_of(u32 number) { return number / 2 * 2654435761u % SLOTS; }
static u32 next(u32 word) { return word ^= word << 13, word ^= word >> 17, word ^ word << 5; }
static u32 seed(u32 number, u32 boot) { return next(number * 2246822519u + boot); }

// Says what the disks hold, and gives the highest number. An empty block has the seed 0, which yields zeros.
static u32 survey(u32 boot) {
  u32 highest = 0, writer = 0, damaged = 0, digest = 0;
  for (u32 disk = 0; disk < 2; disk++) {
    for (u32 slot = 0; slot < SLOTS; slot++) {
      if (slot % AT_ONCE == 0) damaged += !transfer(DISKS + disk, 0, slot, AT_ONCE);
      volatile __seg_fs u32 *words = block(slot % AT_ONCE);
      u32 number = words[0], word = seed(number, words[1]), wrong = 0;
      digest += word;
      for (u32 at = 2; at < WORDS; at++) wrong |= words[at] ^ (word = next(word));
      if (wrong || (number && (number % 2 != disk || slot_of(number) != slot))) damaged++;
      else if (number > highest) highest = number, writer = words[1];
    }
  }
  put('\n');
  say('B', 6, (u32[]){boot, SLOTS, highest, writer, damaged, digest});
  return highest;
}

void run(void) {
  u32 boot = __builtin_ia32_rdtsc();
  asm volatile("movl %0, 0x20" : : "r"(tick));
  out8(0x21, 0xfe);
  out16(ACPI_ENABLE, POWER_BUTTON);
  find_disks();
  // Under KVM on an emulated host, each tick is dear.
  ticks(RATE > SLOWEST_TICKS ? 500 : SLOWEST_TICKS);
  u32 number = survey(boot);
  ticks(RATE > SLOWEST_TICKS ? RATE : SLOWEST_TICKS);
  while (RATE && !(in16(ACPI_STATUS) & POWER_BUTTON)) {
    volatile __seg_fs u32 *words = block(0);
    u32 word = seed(++number, boot);
    words[0] = number, words[1] = boot;
    for (u32 at = 2; at < WORDS; at++) words[at] = word = next(word);
    say(transfer(DISKS + number % 2, 1, slot_of(number), 1) ? 'W' : 'F', 2, (u32[]){boot, number});
    for (u32 spent = 2 * RATE; spent <= SLOWEST_TICKS; spent += RATE) asm volatile("sti; hlt; cli");
  }
  if (RATE) out16(ACPI_CONTROL, 0x2000);
  for (;;) asm volatile("hlt");
}
