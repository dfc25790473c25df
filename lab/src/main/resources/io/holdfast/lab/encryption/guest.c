// A program for UEFI. At the press of a key it puts a marker with that letter on its disk, into a variable, into its TPM
// and into its memory. It keeps telling which letters it finds there. Its own file holds no whole marker.
#include "../firmware/uefi.h"

// UEFI 2.10, sections 9.1 and 13.9.
enum { HANDLE_PROTOCOL = 19, DEVICE = 3, MEDIA = 1, READ_BLOCKS = 3, WRITE_BLOCKS = 4, FLUSH_BLOCKS = 5 };
static const uint32_t LOADED_IMAGE[] = {0x5b1b31a1, 0x11d29562, 0xa0003f8e, 0x3b7269c9};
static const uint32_t BLOCK_IO[] = {0x964e5b21, 0x11d26459, 0xa000398e, 0x3b7269c9};

static const uint16_t NAME[] = u"Marker";
static const char STEM[] = "HOLDFAST-MARKER-";
enum { PLACE = sizeof STEM - 1, LETTER, BYTES, LAST_SECTOR = 2047, TICKS = 20 };

static uint8_t define[] = {BEGIN(45, 0x2a), SESSION, 0, 0, 0, 14, INDEX, 0, 0x0b, 0, 2, 0, 2, 0, 0, 0, BYTES};
static uint8_t read[] = {BEGIN(35, 0x4e), INDEX, SESSION, 0, BYTES, 0, 0};
static uint8_t write[35 + BYTES] = {BEGIN(35 + BYTES, 0x37), INDEX, SESSION, 0, BYTES};
// Saved memory has a header before each page, so no marker may cross one.
static _Alignas(512) uint8_t sector[512], variable[BYTES], memory[BYTES];

static void mark(volatile uint8_t *marker, char place, char letter) {
    for (int at = 0; at < PLACE; at++) marker[at] = STEM[at];
    marker[PLACE] = place;
    marker[LETTER] = letter;
}

static void say(const char *text, char letter) {
    while (*text) put(*text++);
    put(letter >= 'a' && letter <= 'z' ? letter : letter ? '?' : '-');
}

__attribute__((ms_abi)) void start(void *image, service **system) {
    service *boot = system[BOOT], *runtime = system[RUNTIME], *input = system[INPUT], *disk;
    uint64_t *loaded;
    boot[WATCHDOG](0, 0, 0, 0, 0);
    boot[LOCATE](AT(TCG2), 0, AT(&tpm), 0, 0);
    boot[HANDLE_PROTOCOL](AT(image), AT(LOADED_IMAGE), AT(&loaded), 0, 0);
    boot[HANDLE_PROTOCOL](loaded[DEVICE], AT(BLOCK_IO), AT(&disk), 0, 0);
    uint32_t medium = *(uint32_t *)disk[MEDIA];
    for (;;) {
        uint64_t size = BYTES;
        uint16_t key[2];
        int unread = disk[READ_BLOCKS](AT(disk), medium, LAST_SECTOR, sizeof sector, AT(sector));
        say("\ndisk ", unread ? 0 : sector[LETTER]);
        say(" uefi ", runtime[GET_VARIABLE](AT(NAME), AT(VENDOR), 0, AT(&size), AT(variable)) ? 0 : variable[LETTER]);
        say(" tpm ", submit(read) ? answer[READ_BYTE + LETTER] : 0);
        say(" memory ", memory[LETTER]);
        if (!input[READ_KEY](AT(input), AT(key), 0, 0, 0)) {
            mark(sector, 'D', key[1]);
            mark(variable, 'U', key[1]);
            mark(write + WRITTEN_BYTE, 'T', key[1]);
            mark(memory, 'M', key[1]);
            runtime[SET_VARIABLE](AT(NAME), AT(VENDOR), 7, BYTES, AT(variable));
            submit(define);
            submit(write);
        }
        // Over and over, so that a backup must copy the sector to its scratch file.
        if (!unread) disk[WRITE_BLOCKS](AT(disk), medium, LAST_SECTOR, sizeof sector, AT(sector));
        disk[FLUSH_BLOCKS](AT(disk), 0, 0, 0, 0);
        for (int tick = 0; tick < TICKS; tick++) __asm__ volatile("hlt");
    }
}
