// Asks the Linux guest what it sees, over QEMU's socket for its serial console. The lab's daily/init.sh answers.
import assert from "node:assert/strict";
import { connect } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

/** The VM that most of the day's work is done on. */
export const billing = { name: "billing-server", displayName: "Billing server", address: "10.77.3.50" };

const againMillis = 250;
let tags = 0;

/** Undefined if the guest's QEMU ends or moves first. */
function askAt(path, command, end) {
  const tag = ++tags;
  const answer = new RegExp(`^= ${tag} (.*)\\r?\\n`, "m");
  return new Promise((resolve) => {
    const socket = connect(path).setEncoding("latin1");
    let heard = "";
    let isListening = false;
    // A guest that still boots hears nothing. So it gets the command only when it has answered an empty one.
    const knock = () => (Date.now() > end ? socket.destroy() : isListening || socket.write(`\nask knock${tag} :\n`));
    const timer = setInterval(knock, againMillis);
    socket.on("connect", knock);
    socket.on("data", (more) => {
      heard += more;
      if (answer.test(heard)) return socket.destroy();
      if (isListening || !heard.includes(`= knock${tag} `)) return;
      isListening = true;
      socket.write(`ask ${tag} ${command}\n`);
    });
    socket.on("error", () => socket.destroy());
    socket.on("close", () => {
      clearInterval(timer);
      resolve(answer.exec(heard)?.[1].trim().replace(/\s+/g, " "));
    });
  });
}

export function guestsOf(manager, { hosts, neighbour, limitMillis }) {
  return (name = billing.name) => {
    async function ask(command) {
      for (const end = Date.now() + limitMillis; Date.now() < end; await pause(againMillis)) {
        const { id, host } = await manager.vmIs(name, "running");
        const said = await askAt(join(hosts, host.name, "libvirt/lib/qemu", `holdfast-${id}.serial`), command, end);
        if (said !== undefined) return said;
      }
      assert.fail(`the guest of ${name} does not answer "${command}"`);
    }
    const guest = {
      ask,
      /** Asks until the answer is this one. */
      async says(command, wanted) {
        for (const end = Date.now() + limitMillis; ; await pause(againMillis)) {
          const said = await ask(command);
          if (said === String(wanted)) return;
          assert.ok(Date.now() < end, `the guest of ${name} answers "${command}" with "${said}", not "${wanted}"`);
        }
      },
      boot: () => ask("boot"),
      /** Writes a word to a disk, and flushes it. */
      write: (disk, word) => guest.says(`put ${disk} 0 ${word} && get ${disk} 0`, word),
      read: (disk) => ask(`get ${disk} 0`),
      /** The boot that the power button has ended last. */
      lastShutdown: () => ask("get 0 1"),
      /** A boot forgets the address. */
      setAddress: (address) => ask(`ip link set eth0 up; ip address add ${address}/24 dev eth0`),
      reaches: (wanted) => guest.says(`ping -c 1 -W 1 ${neighbour} >/dev/null 2>&1 && echo true || echo false`, wanted),
    };
    return guest;
  };
}
