// writer NAME FILE OFFSET BYTES: writes the records "NAME 0", "NAME 1", ... from OFFSET on, until /rest exists. Whole
// sectors pass the cache by. It says "ACK record;" when one is safe, and repeats one that has failed.
// It does not use O_APPEND: with that, two nodes of OCFS2 overwrite each other's records.
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum { SECTOR = 512, MOST_RECORDS = 4096, PAUSE_MICROS = 400000 };

int main(int count, char **words) {
  static char record[SECTOR] __attribute__((aligned(4096)));
  if (count != 5) return 2;
  int bytes = atoi(words[4]);
  int file = open(words[2], O_WRONLY | (bytes == SECTOR ? O_DIRECT : O_CREAT), 0644);
  if (file < 0) {
    perror(words[2]);
    return 1;
  }
  for (int number = 0; number < MOST_RECORDS && access("/rest", F_OK) != 0; usleep(PAUSE_MICROS)) {
    snprintf(record, SECTOR, "%s %d\n", words[1], number);
    int safe = pwrite(file, record, bytes, atol(words[3]) + number * bytes) == bytes && fsync(file) == 0;
    dprintf(1, "%s %s %d;\n", safe ? "ACK" : "FAILED", words[1], number);
    number += safe;
  }
}
