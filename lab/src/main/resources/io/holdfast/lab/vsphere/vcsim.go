// VMware's simulator of vCenter, with one cluster that has a setting of each kind.
// It listens on the address of its argument, prints that and its certificate's fingerprint, and ends with its standard
// input. Each line of input is an order, and gets one line for an answer: see obey.
package main

import (
	"bufio"
	"context"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/vmware/govmomi"
	"github.com/vmware/govmomi/object"
	"github.com/vmware/govmomi/simulator"
	"github.com/vmware/govmomi/vim25/types"
)

var yes, no = types.NewBool(true), types.NewBool(false)

func find(kind, prefix string, numbers []int) (found []types.ManagedObjectReference) {
	for _, number := range numbers {
		for _, each := range simulator.Map.All(kind) {
			if each.Entity().Name == fmt.Sprint(prefix, number) {
				found = append(found, each.Reference())
			}
		}
	}
	return found
}

func vms(numbers ...int) []types.ManagedObjectReference {
	return find("VirtualMachine", "DC0_C0_RP0_VM", numbers)
}

func hosts(numbers ...int) []types.ManagedObjectReference {
	return find("HostSystem", "DC0_C0_H", numbers)
}

func rule(name string, enabled, mandatory *bool) types.ClusterRuleInfo {
	return types.ClusterRuleInfo{Name: name, Enabled: enabled, Mandatory: mandatory}
}

func group(name string) types.ClusterGroupInfo { return types.ClusterGroupInfo{Name: name} }

func configure(c *types.ClusterConfigInfoEx) {
	c.DasConfig = types.ClusterDasConfigInfo{Enabled: yes, AdmissionControlEnabled: yes, VmMonitoring: "vmMonitoringOnly",
		DefaultVmSettings: &types.ClusterDasVmSettings{RestartPriority: "low", IsolationResponse: "powerOff",
			RestartPriorityTimeout:    300,
			VmToolsMonitoringSettings: &types.ClusterVmToolsMonitoringSettings{FailureInterval: 120}}}
	c.DasVmConfig = []types.ClusterDasVmConfigInfo{
		{Key: vms(0)[0], DasSettings: &types.ClusterDasVmSettings{RestartPriority: "highest", IsolationResponse: "none",
			RestartPriorityTimeout:    -1,
			VmToolsMonitoringSettings: &types.ClusterVmToolsMonitoringSettings{VmMonitoring: "vmMonitoringDisabled"}}},
		{Key: vms(1)[0], DasSettings: &types.ClusterDasVmSettings{RestartPriority: "clusterRestartPriority"}},
		{Key: vms(2)[0], DasSettings: &types.ClusterDasVmSettings{RestartPriority: "disabled"}}}
	c.VmOrchestration = []types.ClusterVmOrchestrationInfo{
		{Vm: vms(0)[0], VmReadiness: types.ClusterVmReadiness{ReadyCondition: "guestHbStatusGreen"}},
		{Vm: vms(1)[0], VmReadiness: types.ClusterVmReadiness{ReadyCondition: "poweredOn", PostReadyDelay: 20}}}
	c.DrsConfig = types.ClusterDrsConfigInfo{Enabled: yes, DefaultVmBehavior: "fullyAutomated"}
	c.DrsVmConfig = []types.ClusterDrsVmConfigInfo{{Key: vms(0)[0], Enabled: yes, Behavior: "manual"}}
	c.Group = []types.BaseClusterGroupInfo{
		&types.ClusterVmGroup{ClusterGroupInfo: group("databases"), Vm: vms(0)},
		&types.ClusterVmGroup{ClusterGroupInfo: group("front"), Vm: vms(1)},
		&types.ClusterHostGroup{ClusterGroupInfo: group("licensed"), Host: hosts(0)},
		&types.ClusterHostGroup{ClusterGroupInfo: group("rack2"), Host: hosts(1, 2)}}
	c.Rule = []types.BaseClusterRuleInfo{
		&types.ClusterAntiAffinityRuleSpec{ClusterRuleInfo: rule("spread", yes, nil), Vm: vms(0, 1, 3)},
		&types.ClusterAffinityRuleSpec{ClusterRuleInfo: rule("前端", yes, nil), Vm: vms(1, 2)},
		&types.ClusterAffinityRuleSpec{ClusterRuleInfo: rule("old", no, nil), Vm: vms(0, 1)},
		&types.ClusterVmHostRuleInfo{ClusterRuleInfo: rule("licence", yes, yes), VmGroupName: "databases",
			AffineHostGroupName: "licensed"},
		&types.ClusterVmHostRuleInfo{ClusterRuleInfo: rule("away", yes, no), VmGroupName: "front",
			AntiAffineHostGroupName: "licensed"},
		&types.ClusterVmHostRuleInfo{ClusterRuleInfo: rule("rack", yes, yes), VmGroupName: "front",
			AffineHostGroupName: "rack2"},
		&types.ClusterDependencyRuleInfo{ClusterRuleInfo: rule("order", yes, yes), VmGroup: "front",
			DependsOnVmGroup: "databases"}}
}

const flat = "-flat.vmdk"

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func named(name string) *simulator.VirtualMachine {
	for _, each := range simulator.Map.All("VirtualMachine") {
		if each.Entity().Name == name {
			return each.(*simulator.VirtualMachine)
		}
	}
	panic("there is no VM " + name)
}

func snapshots(vm *simulator.VirtualMachine) int {
	if vm.Snapshot == nil {
		return 0
	}
	return len(vm.Snapshot.RootSnapshotList)
}

func store() *simulator.Datastore { return simulator.Map.Any("Datastore").(*simulator.Datastore) }

func file(name string) string { return filepath.Join(store().Info.GetDatastoreInfo().Url, name) }

var cards int

// The simulator has no disk contents, so a VM gets this raw file as its flat one, as ESXi keeps it.
func give(vm *simulator.VirtualMachine, raw string) *types.VirtualDiskFlatVer2BackingInfo {
	os.Remove(file(vm.Name + flat))
	must(os.Symlink(raw, file(vm.Name+flat)))
	must(os.WriteFile(file(vm.Name+".vmdk"), []byte("# Disk DescriptorFile\n"), 0600))
	content, err := os.Stat(raw)
	must(err)
	backing := new(types.VirtualDiskFlatVer2BackingInfo)
	backing.FileName = "[" + store().Name + "] " + vm.Name + ".vmdk"
	for index, device := range vm.Config.Hardware.Device {
		if disk, is := device.(*types.VirtualDisk); is {
			disk.Backing, disk.CapacityInKB, disk.CapacityInBytes = backing, content.Size()>>10, content.Size()
		} else if shared, is := device.(*types.VirtualE1000); is {
			cards++
			card := *shared
			card.MacAddress = fmt.Sprintf("00:0c:29:00:00:%02x", cards)
			vm.Config.Hardware.Device[index] = &card
		}
	}
	vm.Config.Hardware.MemoryMB, vm.Guest.ToolsRunningStatus = 128, "guestToolsRunning"
	vm.Summary.Storage.Committed = 1 << 20
	return backing
}

func small(number int, name, text string) (*simulator.VirtualMachine, *types.VirtualDiskFlatVer2BackingInfo) {
	vm := named(fmt.Sprint("DC0_H0_VM", number))
	vm.Name = name
	content := make([]byte, 1<<20)
	copy(content, text)
	must(os.WriteFile(file(name+".raw"), content, 0600))
	return vm, give(vm, file(name+".raw"))
}

func number(text string) int64 {
	value, err := strconv.ParseInt(text, 10, 64)
	must(err)
	return value
}

// The words of an order are separated by commas.
func obey(words []string, f *front, client *govmomi.Client) any {
	f.Lock()
	defer f.Unlock()
	switch words[0] {
	case "disk": // VM, file
		give(named(words[1]), words[2])
	case "on", "off": // VM; with an event, as when a person does it
		vm := object.NewVirtualMachine(client.Client, named(words[1]).Reference())
		task, err := map[string]func(context.Context) (*object.Task, error){"on": vm.PowerOn, "off": vm.PowerOff}[words[0]](context.Background())
		must(err)
		_ = task.Wait(context.Background()) // It may be so already.
	case "tools": // VM, their status
		named(words[1]).Guest.ToolsRunningStatus = words[2]
	case "lose": // VM; its flat file
		must(os.Remove(file(words[1] + flat)))
	case "state": // VM
		return fmt.Sprint(named(words[1]).Runtime.PowerState, ",", snapshots(named(words[1])))
	case "rate": // bytes per second; 0: no limit
		f.bytesPerSecond = number(words[1])
	case "break": // after so many bytes, for so many milliseconds
		f.outages = append(f.outages, outage{number(words[1]), time.Duration(number(words[2])) * time.Millisecond})
	case "ranges": // yes or no
		f.noRanges = words[1] == "no"
	case "served": // bytes of disks since the last question
		defer func() { f.served = 0 }()
		return f.served
	case "deeds": // WHAT:VM:MILLISECONDS since the last question
		defer func() { f.deeds = nil }()
		return strings.Join(f.deeds, ",")
	default:
		panic("unknown order " + words[0])
	}
	return "done"
}

func main() {
	model := simulator.VPX()
	model.Machine = 4
	defer model.Remove()
	must(model.Create())
	cluster := simulator.Map.Any("ClusterComputeResource").(*simulator.ClusterComputeResource)
	configure(cluster.ConfigurationEx.(*types.ClusterConfigInfoEx))
	shop, disk := small(0, "old shop", "the shop's system")
	shop.Config.Firmware, shop.Config.GuestId = "efi", "windows9Server64Guest"
	small(1, "ledger", "the ledger")
	small(2, "web", "the pages")
	model.Service.Listen = &url.URL{Host: "127.0.0.1:0", User: url.UserPassword(user, password)}
	client, err := govmomi.NewClient(context.Background(), model.Service.NewServer().URL, true)
	must(err)
	listener, err := net.Listen("tcp", os.Args[1]+":0")
	must(err)
	f := &front{Listener: listener, behind: model.Service.ServeMux, open: map[net.Conn]bool{}}
	shown := certificate(os.Args[1])
	server := &http.Server{Handler: f, ConnState: f.track, ErrorLog: log.New(io.Discard, "", 0)}
	go server.Serve(tls.NewListener(f, &tls.Config{Certificates: []tls.Certificate{shown}}))
	fmt.Printf("%s %x\n", listener.Addr(), sha256.Sum256(shown.Certificate[0]))
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		switch order := lines.Text(); order {
		case "poweredOn", "poweredOff", "snapshot": // A new state of "old shop", without an event.
			shop.Config.ChangeVersion = time.Now().String()
			shop.Runtime.PowerState, disk.Parent = types.VirtualMachinePowerState(order), nil
			if order == "snapshot" {
				shop.Runtime.PowerState, disk.Parent = "poweredOff", new(types.VirtualDiskFlatVer2BackingInfo)
			}
			fmt.Println("done")
		default:
			fmt.Println(obey(strings.Split(order, ","), f, client))
		}
	}
}
