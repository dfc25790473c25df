// What a real vCenter has in front of its files, and the simulator lacks: a sign-in, locks, and a link that can break.
package main

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/http"
	"path"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/vmware/govmomi/simulator"
	"github.com/vmware/govmomi/vim25/types"
)

const user, password, filesCookie = "reader", "s<&>t", "files"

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
	noRanges       bool
	deeds          []string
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

// Counts bytes of a disk, and says how long they take on the link.
func (f *front) pass(count int64) time.Duration {
	f.Lock()
	defer f.Unlock()
	f.served += count
	if len(f.outages) > 0 && time.Now().After(f.awayUntil) {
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

type diskWriter struct {
	http.ResponseWriter
	front *front
}

func (w diskWriter) Write(data []byte) (int, error) {
	time.Sleep(w.front.pass(int64(len(data))))
	return w.ResponseWriter.Write(data)
}

func (f *front) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, "/folder/") {
		f.serveFile(w, r)
		return
	}
	body, _ := io.ReadAll(r.Body)
	r.Body = io.NopCloser(bytes.NewReader(body))
	f.behind.ServeHTTP(w, r)
	if said := deed.FindStringSubmatch(string(body)); said != nil {
		vm := simulator.Map.Get(types.ManagedObjectReference{Type: "VirtualMachine", Value: said[2]})
		f.Lock()
		defer f.Unlock()
		f.deeds = append(f.deeds, fmt.Sprint(said[1], ":", vm.(*simulator.VirtualMachine).Name, ":", time.Now().UnixMilli()))
	}
}

func (f *front) serveFile(w http.ResponseWriter, r *http.Request) {
	if name, secret, _ := r.BasicAuth(); name == user && secret == password {
		http.SetCookie(w, &http.Cookie{Name: "vmware_soap_session", Value: filesCookie, Path: "/"})
	} else if _, err := r.Cookie("vmware_soap_session"); err != nil {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		panic("a file was written")
	}
	if f.noRanges {
		r.Header.Del("Range")
	}
	if file := path.Base(r.URL.Path); strings.HasSuffix(file, flat) {
		vm := named(strings.TrimSuffix(file, flat))
		if vm.Runtime.PowerState == types.VirtualMachinePowerStatePoweredOn && snapshots(vm) == 0 {
			w.WriteHeader(http.StatusInternalServerError)
			return
		}
		w = diskWriter{w, f}
	}
	f.behind.ServeHTTP(w, r)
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
