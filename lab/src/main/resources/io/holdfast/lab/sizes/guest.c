// Init of the guest of "lab bench sizes". It answers each line on its serial console with one line "= NUMBER":
//   cores, memory    what it can use; memory in KiB
//   io COUNT         microseconds for so many requests of 4 KiB, 16 at a time, every second one a write
//   gap              microseconds of the longest time between two writes since the last "gap", which began them
//   touch MEBIBYTES  fills so much memory, and frees it
#define _GNU_SOURCE
#include <fcntl.h>
#include <linux/aio_abi.h>
#include <pthread.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/sysinfo.h>
#include <time.h>
#include <unistd.h>

#define BLOCK 4096
#define BLOCKS 4096
#define DEPTH 16
#define MOST_CORES 255

static char buffer[BLOCK] __attribute__((aligned(BLOCK)));
static int disk = -1;
static atomic_long longest, last;

static void fail(const char *what) {
    printf("GUEST-FAILED %s: %m\n", what);
    for (;;) pause();
}

static long micros(void) {
    struct timespec now;
    clock_gettime(CLOCK_BOOTTIME, &now);
    return now.tv_sec * 1000000 + now.tv_nsec / 1000;
}

// A distribution has udev switch new cores on.
static long cores(void) {
    for (int core = 1; core < MOST_CORES; core++) {
        char path[64];
        snprintf(path, sizeof path, "/sys/devices/system/cpu/cpu%d/online", core);
        int file = open(path, O_WRONLY);
        if (file < 0) break;
        if (write(file, "1", 1) < 0) fail(path);
        close(file);
    }
    return get_nprocs();
}

static long memory(void) {
    struct sysinfo system;
    sysinfo(&system);
    return system.totalram * system.mem_unit / 1024;
}

static long io(long count) {
    static aio_context_t context;
    if (!context && syscall(SYS_io_setup, DEPTH, &context) < 0) fail("io_setup");
    long begin = micros(), sent = 0, done = 0;
    srandom(1);
    while (done < count) {
        for (; sent < count && sent - done < DEPTH; sent++) {
            struct iocb request = {.aio_fildes = disk, .aio_lio_opcode = sent % 2 ? IOCB_CMD_PWRITE : IOCB_CMD_PREAD,
                                   .aio_buf = (long)buffer, .aio_nbytes = BLOCK, .aio_offset = random() % BLOCKS * BLOCK};
            struct iocb *one = &request;
            if (syscall(SYS_io_submit, context, 1, &one) != 1) fail("io_submit");
        }
        struct io_event events[DEPTH];
        long got = syscall(SYS_io_getevents, context, 1, DEPTH, events, NULL);
        for (long i = 0; i < got; i++, done++)
            if (events[i].res != BLOCK) fail("a request");
    }
    return micros() - begin;
}

static void *write_on(void *unused) {
    for (;; usleep(5000)) {
        if (pwrite(disk, buffer, BLOCK, 0) != BLOCK) fail("a write");
        long now = micros();
        if (now - last > longest) longest = now - last;
        last = now;
    }
    return unused;
}

// It waits for one more write, so that a pause which is not over yet counts.
static long gap(void) {
    pthread_t writer;
    long asked = micros();
    if (!last) {
        last = asked;
        pthread_create(&writer, NULL, write_on, NULL);
    }
    while (last <= asked) usleep(1000);
    return atomic_exchange(&longest, 0);
}

static long touch(long mebibytes) {
    char *area = mmap(NULL, mebibytes << 20, PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_POPULATE, -1, 0);
    if (area == MAP_FAILED) fail("mmap");
    munmap(area, mebibytes << 20);
    return mebibytes;
}

int main(void) {
    char line[256];
    setlinebuf(stdout);
    mkdir("/sys", 0755);
    mount("sysfs", "/sys", "sysfs", 0, NULL);
    mount("devtmpfs", "/dev", "devtmpfs", 0, NULL);
    for (FILE *order = fopen("/order", "r"); fscanf(order, "%255s", line) == 1;)
        if (syscall(SYS_finit_module, open(line, O_RDONLY), "", 0) < 0) fail(line);
    for (; disk < 0; usleep(5000))
        if ((disk = open("/dev/vda", O_RDWR | O_DIRECT)) < 0) disk = open("/dev/sda", O_RDWR | O_DIRECT);
    puts("GUEST-READY");
    while (fgets(line, sizeof line, stdin)) {
        long number;
        if (!strcmp(line, "cores\n")) printf("= %ld\n", cores());
        else if (!strcmp(line, "memory\n")) printf("= %ld\n", memory());
        else if (!strcmp(line, "gap\n")) printf("= %ld\n", gap());
        else if (sscanf(line, "io %ld", &number) == 1) printf("= %ld\n", io(number));
        else if (sscanf(line, "touch %ld", &number) == 1) printf("= %ld\n", touch(number));
    }
    fail("the console");
}
