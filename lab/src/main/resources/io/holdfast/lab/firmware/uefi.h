// What the guests share that are programs for UEFI.
#include <stdint.h>

// UEFI 2.10, sections 4.3 to 4.5 and 12.3: the places of the services in their tables.
typedef __attribute__((ms_abi)) uint64_t (*service)(uint64_t, uint64_t, uint64_t, uint64_t, uint64_t);
enum { INPUT = 6, RUNTIME = 11, BOOT = 12, GET_VARIABLE = 9, SET_VARIABLE = 11, STALL = 31, WATCHDOG = 32, LOCATE = 40 };
enum { READ_KEY = 1, SUBMIT_COMMAND = 3, SERIAL = 0x3f8 };
#define AT(thing) ((uint64_t)(thing))

static const uint32_t VENDOR[] = {0x6d726966, 0x4a214c1d, 0x9b7e52a0, 0x31c8d4f6};
static const uint32_t TCG2[] = {0x607f766c, 0x42be7455, 0xd7e40b93, 0x0f72b26d};

// TPM 2.0 Library, part 3, chapter 31: the index 0x1500000, which the owner reads and writes without a password.
#define BEGIN(size, code) 0x80, 2, 0, 0, 0, size, 0, 0, 1, code, 0x40, 0, 0, 1
#define INDEX 1, 0x50, 0, 0
#define SESSION 0, 0, 0, 9, 0x40, 0, 0, 9, 0, 0, 0, 0, 0
enum { RESULT = 9, READ_BYTE = 16, WRITTEN_BYTE = 33 };

static service *tpm;
static uint8_t answer[256];

static int submit(uint8_t *command) {
    return tpm && !tpm[SUBMIT_COMMAND](AT(tpm), command[5], AT(command), sizeof answer, AT(answer)) && !answer[RESULT];
}

static void put(char letter) { __asm__ volatile("outb %0, %1" ::"a"(letter), "Nd"((uint16_t)SERIAL)); }

// A loader takes no program without a table of relocations.
__asm__(".section .reloc, \"a\"; .long 0, 12, 0; .text");
