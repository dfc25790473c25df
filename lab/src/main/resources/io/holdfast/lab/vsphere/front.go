// What a real vCenter has in front of its files, and the simulator lacks: slow answers, a sign-in that can be locked,
// locks on files, and a link that can break.
package main

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"html"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/url"
	"os"
	"path"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/vmware/govmomi/simulator"
	"github.com/vmware/govmomi/vim25/types"
)

const user, password, session = "reader", "s<&>t", "vmware_soap_session"

// As ESXi, by its security guide.
const refusalsToLock, lockLasts = 5, 15 * time.Minute

var signIn = regexp.MustCompile(`(?s)(<Login .*<password>)([^<]*)`)
var privilege = regexp.MustCompile(`<privId>([^<]+)`)

var deed = regexp.MustCompile(`<(ShutdownGuest|PowerOnVM_Task|CreateSnapshot_Task) .*?"VirtualMachine">([^<]+)`)

// An outage begins after so many more bytes of disks.
type outage struct {
	bytes int64
	lasts time.Duration
}

type front struct {
	net.Listener
	sync.Mutex
	behind         http.Handler
	open           map[net.Conn]bool
	bytesPerSecond int64
	busyUntil      time.Time
	outages        []outage
	awayUntil      time.Time
	served         int64
	ranges         string
	deeds          []string
	latency        time.Duration
	password       string
	refusedInARow  int
	refused        int
	lockedUntil    time.Time
	sessions       map[string]bool // by their cookies; false: it has ended
	failures       int64
	failsWith      int
	lacks          string // a privilege
	bare           bool
}

// Counts a sign-in, and says whether it is taken.
func (f *front) admits(secret string) bool {
	f.Lock()
	defer f.Unlock()
	if secret == f.password && time.Now().After(f.lockedUntil) {
		f.refusedInARow = 0
		return true
	}
	f.refused++
	if f.refusedInARow++; f.refusedInARow >= refusalsToLock {
		f.lockedUntil = time.Now().Add(lockLasts)
	}
	return false
}

func (f *front) inSession(r *http.Request) bool {
	f.Lock()
	defer f.Unlock()
	cookie, err := r.Cookie(session)
	if err != nil {
		return false
	}
	if _, known := f.sessions[cookie.Value]; !known {
		f.sessions[cookie.Value] = true
	}
	return f.sessions[cookie.Value]
}

func (f *front) Accept() (net.Conn, error) {
	for {
		conn, err := f.Listener.Accept()
		f.Lock()
		away := time.Now().Before(f.awayUntil)
		f.Unlock()
		if err != nil || !away {
			return conn, err
		}
		conn.Close()
	}
}

func (f *front) track(conn net.Conn, state http.ConnState) {
	f.Lock()
	defer f.Unlock()
	f.open[conn] = true
	if state == http.StateClosed {
		delete(f.open, conn)
	}
}

// Counts bytes of a disk, and says how long those of any file take on the link.
func (f *front) pass(count int64, disk bool) time.Duration {
	f.Lock()
	defer f.Unlock()
	if disk {
		f.served += count
	}
	if disk && len(f.outages) > 0 && time.Now().After(f.awayUntil) {
		if f.outages[0].bytes -= count; f.outages[0].bytes < 0 {
			f.awayUntil, f.outages = time.Now().Add(f.outages[0].lasts), f.outages[1:]
			f.deeds = append(f.deeds, fmt.Sprint("break:link:", time.Now().UnixMilli()))
			for conn := range f.open {
				conn.(*tls.Conn).NetConn().Close()
			}
		}
	}
	if f.bytesPerSecond == 0 {
		return 0
	}
	// A sleep lasts longer than asked for, so the link may catch up on a few milliseconds.
	if earliest := time.Now().Add(-5 * time.Millisecond); f.busyUntil.Before(earliest) {
		f.busyUntil = earliest
	}
	f.busyUntil = f.busyUntil.Add(time.Duration(count * int64(time.Second) / f.bytesPerSecond))
	return time.Until(f.busyUntil)
}

type fileWriter struct {
	http.ResponseWriter
	front *front
	disk  bool
}

func (w fileWriter) WriteHeader(status int) {
	if w.front.ranges != "yes" {
		w.Header().Del("Accept-Ranges")
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w fileWriter) Write(data []byte) (int, error) {
	time.Sleep(w.front.pass(int64(len(data)), w.disk))
	return w.ResponseWriter.Write(data)
}

func (f *front) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	time.Sleep(f.latency)
	if strings.HasPrefix(r.URL.Path, "/folder/") {
		f.serveFile(w, r)
		return
	}
	read, _ := io.ReadAll(r.Body)
	body := string(read)
	if !f.inSession(r) {
		r.Header.Del("Cookie")
	}
	if said := signIn.FindStringSubmatch(body); said != nil {
		secret := "refused"
		if f.admits(html.UnescapeString(said[2])) {
			secret = html.EscapeString(password)
		}
		body = strings.Replace(body, said[0], said[1]+secret, 1)
	}
	if strings.Contains(body, "<HasPrivilegeOnEntity ") {
		f.tellPrivileges(w, body)
		return
	}
	if f.unsupported(body) {
		w.WriteHeader(http.StatusInternalServerError)
		fmt.Fprint(w, "<Envelope><Body><Fault><faultstring>not supported</faultstring></Fault></Body></Envelope>")
		return
	}
	r.Body = io.NopCloser(strings.NewReader(body))
	f.behind.ServeHTTP(w, r)
	if said := deed.FindStringSubmatch(body); said != nil {
		vm := simulator.Map.Get(types.ManagedObjectReference{Type: "VirtualMachine", Value: said[2]})
		f.Lock()
		defer f.Unlock()
		f.deeds = append(f.deeds, fmt.Sprint(said[1], ":", vm.(*simulator.VirtualMachine).Name, ":", time.Now().UnixMilli()))
	}
}

func (f *front) unsupported(body string) bool {
	f.Lock()
	defer f.Unlock()
	said := deed.FindStringSubmatch(body)
	return said != nil && said[1] == "CreateSnapshot_Task" && sharing[said[2]] ||
		f.bare && strings.Contains(body, "<QueryEvents ")
}

// The simulator grants all of them.
func (f *front) tellPrivileges(w http.ResponseWriter, body string) {
	fmt.Fprint(w, "<Envelope><Body><HasPrivilegeOnEntityResponse>")
	for _, asked := range privilege.FindAllStringSubmatch(body, -1) {
		fmt.Fprintf(w, "<returnval>%t</returnval>", asked[1] != f.lacks)
	}
	fmt.Fprint(w, "</HasPrivilegeOnEntityResponse></Body></Envelope>")
}

func (f *front) serveFile(w http.ResponseWriter, r *http.Request) {
	if name, secret, given := r.BasicAuth(); given && f.admits(secret) && name == user {
		http.SetCookie(w, &http.Cookie{Name: session, Value: fmt.Sprint(time.Now().UnixNano()), Path: "/"})
	} else if given || !f.inSession(r) {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		panic("a file was written")
	}
	if f.ranges == "no" {
		r.Header.Del("Range")
	}
	name := path.Base(r.URL.Path)
	// A vCenter decodes the names in a query once more than it should.
	datastore, _ := url.QueryUnescape(r.URL.Query().Get("dsName"))
	status, isDisk := f.status(name, datastore)
	if status != http.StatusOK {
		w.WriteHeader(status)
		return
	}
	content, err := os.Open(file(name))
	must(err)
	defer content.Close()
	w.Header().Set("Content-Type", "application/octet-stream")
	http.ServeContent(fileWriter{w, f, isDisk}, r, "", time.Time{}, content)
}

func (f *front) status(name, datastore string) (status int, isDisk bool) {
	f.Lock()
	defer f.Unlock()
	users, kind := owners("[" + datastore + "] " + name)
	if _, err := os.Stat(file(name)); users == nil || err != nil {
		return http.StatusNotFound, false
	}
	if kind != "diskExtent" {
		return http.StatusOK, false
	}
	if f.failures > 0 {
		f.failures--
		return f.failsWith, true
	}
	for _, vm := range users {
		if vm.Runtime.PowerState == types.VirtualMachinePowerStatePoweredOn && (snapshots(vm) == 0 || datastore == vmfs6) {
			return http.StatusInternalServerError, true
		}
	}
	return http.StatusOK, true
}

// As a vCenter's, it is signed by an authority that nobody else knows.
func certificate(address string) tls.Certificate {
	signer, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	key, _ := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	own := &x509.Certificate{SerialNumber: big.NewInt(2), Subject: pkix.Name{CommonName: "vCenter"},
		NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(1, 0, 0),
		IPAddresses: []net.IP{net.ParseIP(address)}}
	signed, err := x509.CreateCertificate(rand.Reader, own, &x509.Certificate{Subject: pkix.Name{CommonName: "CA"}}, key.Public(), signer)
	must(err)
	return tls.Certificate{Certificate: [][]byte{signed}, PrivateKey: key}
}
