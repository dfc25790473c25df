// A program for UEFI that keeps one number in a variable of UEFI and one in the TPM. It tells both twice a second, and
// adds one to both at each press of the key A.
#include "uefi.h"

static const uint16_t NAME[] = u"Count";

static uint8_t define[] = {BEGIN(45, 0x2a), SESSION, 0, 0, 0, 14, INDEX, 0, 0x0b, 0, 2, 0, 2, 0, 0, 0, 1};
static uint8_t read[] = {BEGIN(35, 0x4e), INDEX, SESSION, 0, 1, 0, 0};
static uint8_t write[] = {BEGIN(36, 0x37), INDEX, SESSION, 0, 1, 0, 0, 0};

static void say(const char *text, uint8_t number) {
    while (*text) put(*text++);
    put('0' + number);
}

__attribute__((ms_abi)) void start(void *image, service **system) {
    service *boot = system[BOOT], *runtime = system[RUNTIME], *input = system[INPUT];
    boot[WATCHDOG](0, 0, 0, 0, 0);
    boot[LOCATE](AT(TCG2), 0, AT(&tpm), 0, 0);
    for (;;) {
        uint8_t variable = 0, kept = submit(read) ? answer[READ_BYTE] : 0;
        uint64_t size = 1;
        uint16_t key[2];
        runtime[GET_VARIABLE](AT(NAME), AT(VENDOR), 0, AT(&size), AT(&variable));
        say("\nuefi ", variable);
        say(" tpm ", kept);
        put('.');
        if (!input[READ_KEY](AT(input), AT(key), 0, 0, 0) && key[1] == 'a') {
            variable++;
            runtime[SET_VARIABLE](AT(NAME), AT(VENDOR), 7, 1, AT(&variable));
            write[WRITTEN_BYTE] = kept + 1;
            submit(define);
            submit(write);
        }
        boot[STALL](500000, 0, 0, 0, 0);
    }
}
