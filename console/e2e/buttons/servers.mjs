// What the manager talks to outside of the cluster. All of it listens in the lab's own network namespace.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { connect } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as pause } from "node:timers/promises";

const home = join(import.meta.dirname, "../../..");

/** A web server whose answers `answer(request, url)` gives. */
export async function webServer(host, answer) {
  const server = createServer((request, response) =>
    response.setHeader("Content-Type", "application/json").end(answer(request, url)),
  ).listen(0, host);
  await once(server, "listening");
  const url = `http://${host}:${server.address().port}`;
  return { url, [Symbol.dispose]: () => server.close().closeAllConnections() };
}

/** A certificate for localhost. */
export function certificate(folder) {
  const options = "-x509 -newkey rsa:2048 -nodes -days 90 -subj /CN=localhost -addext subjectAltName=DNS:localhost";
  execFileSync("openssl", `req ${options} -keyout key.pem -out cert.pem`.split(" "), { cwd: folder, stdio: "pipe" });
  return { chain: readFileSync(join(folder, "cert.pem"), "utf8"), key: readFileSync(join(folder, "key.pem"), "utf8") };
}

/** Debian's slapd with one group. */
export async function ldapServer(folder) {
  const base = "dc=example,dc=com";
  const [reader, password, group, port] = [`cn=reader,${base}`, "seeker of names", `cn=team,${base}`, 6636];
  const authority = certificate(folder).chain;
  const configuration = [
    "include /etc/ldap/schema/core.schema",
    "include /etc/ldap/schema/cosine.schema",
    "modulepath /usr/lib/ldap",
    "moduleload back_mdb",
    `TLSCertificateFile ${folder}/cert.pem`,
    `TLSCertificateKeyFile ${folder}/key.pem`,
    "database mdb",
    `suffix "${base}"`,
    `rootdn "${reader}"`,
    `rootpw "${password}"`,
    `directory ${folder}`,
  ];
  const file = join(folder, "slapd.conf");
  writeFileSync(file, `${configuration.join("\n")}\n`);
  const input = [
    `dn: ${base}\nobjectClass: domain\n`,
    `dn: uid=chen,${base}\nobjectClass: person\nobjectClass: uidObject\ncn: Chen\nsn: Chen\n`,
    `dn: ${group}\nobjectClass: groupOfNames\nmember: uid=chen,${base}\n`,
  ].join("\n");
  execFileSync("/usr/sbin/slapadd", ["-f", file], { input });
  const server = spawn("/usr/sbin/slapd", ["-f", file, "-d", "0", "-h", `ldaps://127.0.0.1:${port}`]);
  while (!(await listens(port))) {
    if (server.exitCode !== null) throw new Error(`slapd has ended with code ${server.exitCode}`);
    await pause(100);
  }
  const url = `ldaps://localhost:${port}`;
  return { url, base, reader, password, group, authority, [Symbol.dispose]: () => server.kill() };
}

/** PyKMIP's server, and what a client needs for it. */
export async function keyServer(folder) {
  const port = 5696;
  const script = join(home, "lab/src/main/resources/io/holdfast/lab/encryption/key-server.sh");
  // It forks, so it gets a process group of its own.
  const server = spawn("bash", [script, folder, "127.0.0.1", String(port)], { detached: true, stdio: "ignore" });
  while (!(await listens(port))) {
    if (server.exitCode !== null) throw new Error(`PyKMIP has ended with code ${server.exitCode}`);
    await pause(100);
  }
  const pem = (name) => readFileSync(join(folder, name), "utf8");
  return { address: `127.0.0.1:${port}`, pem, [Symbol.dispose]: () => process.kill(-server.pid, "SIGKILL") };
}

function listens(port) {
  const socket = connect(port, "127.0.0.1");
  return once(socket, "connect")
    .then(Boolean, () => false)
    .finally(() => socket.destroy());
}

/** VMware's simulator of vCenter, built as the manager's tests build it. Its VM "old shop" is off. */
export async function vCenter(host) {
  const env = {
    ...process.env,
    GO111MODULE: "off",
    GOPATH: "/usr/share/gocode",
    GOCACHE: join(home, ".tools/go-cache"),
  };
  const flags = ["-gcflags=github.com/...=-N -l -dwarf=false", "-ldflags=-s -w"];
  const options = {
    cwd: join(home, "lab/src/main/resources/io/holdfast/lab/vsphere"),
    env,
    stdio: ["pipe", "pipe", "inherit"],
  };
  const server = spawn("go", ["run", ...flags, "vcsim.go", "front.go", host], options);
  const lines = createInterface(server.stdout)[Symbol.asyncIterator]();
  const { value } = await lines.next();
  if (!value) throw new Error("the simulator of vCenter has not started");
  /** One of the orders that vcsim.go lists. */
  const ask = async (order) => {
    server.stdin.write(`${order}\n`);
    return (await lines.next()).value;
  };
  await ask("poweredOff");
  const [address, thumbprint] = value.split(" ");
  return { address, thumbprint, user: "reader", password: "s<&>t", ask, [Symbol.dispose]: () => server.stdin.end() };
}
