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

// The files of all datastores lie in one folder.
var folder string

func file(name string) string { return filepath.Join(folder, name) }

const usual, vmfs6, vsan = "LocalDS_0", "VMFS6", "vsanDatastore"

var datastores = map[string]*types.ManagedObjectReference{}

// Beside the simulator's own. "pooled" belongs to a cluster of Storage DRS.
func addDatastores() {
	own := simulator.Map.Any("Datastore").(*simulator.Datastore)
	folder, datastores[usual] = own.Info.GetDatastoreInfo().Url, &own.Self
	for name, kind := range map[string]string{vmfs6: "VMFS", vsan: "vsan", "SSD+HDD": "NFS", "pooled": "NFS"} {
		store := new(simulator.Datastore)
		store.Self = types.ManagedObjectReference{Type: "Datastore", Value: fmt.Sprint("datastore-90", len(datastores))}
		store.Name, store.Summary.Type, store.Info, store.Parent = name, kind, new(types.DatastoreInfo), own.Parent
		if name == vmfs6 {
			store.Info = &types.VmfsDatastoreInfo{Vmfs: &types.HostVmfsVolume{MajorVersion: 6}}
		} else if name == "pooled" {
			store.Parent = &types.ManagedObjectReference{Type: "StoragePod", Value: "group-p1"}
		}
		datastores[name] = &store.Self
		simulator.Map.Put(store)
	}
}

// The VMs that have a file, such as "[datastore] web.vmdk", and the kind of that file.
func owners(path string) (found []*simulator.VirtualMachine, kind string) {
	for _, each := range simulator.Map.All("VirtualMachine") {
		for _, listed := range each.(*simulator.VirtualMachine).LayoutEx.File {
			if listed.Name == path {
				found, kind = append(found, each.(*simulator.VirtualMachine)), listed.Type
			}
		}
	}
	return found, kind
}

// The VMs with a multi-writer disk or a shared bus, by their ids. vSphere takes no snapshot of such a disk.
var sharing = map[string]bool{}

func disks(vm *simulator.VirtualMachine) (found []*types.VirtualDisk) {
	for _, device := range vm.Config.Hardware.Device {
		if disk, is := device.(*types.VirtualDisk); is {
			found = append(found, disk)
		}
	}
	return found
}

func backing(disk *types.VirtualDisk) *types.VirtualDiskFlatVer2BackingInfo {
	return disk.Backing.(*types.VirtualDiskFlatVer2BackingInfo)
}

// Puts all files of a VM on a datastore, and lists them. On vSAN a disk is an object, and has no flat file.
func place(vm *simulator.VirtualMachine, datastore, ending string) {
	layout := new(types.VirtualMachineFileLayoutEx)
	list := func(name, kind string) int32 {
		content, err := os.Stat(file(name))
		must(err)
		layout.File = append(layout.File, types.VirtualMachineFileLayoutExFileInfo{Key: int32(len(layout.File)),
			Name: "[" + datastore + "] " + name, Type: kind, Size: content.Size()})
		return int32(len(layout.File) - 1)
	}
	must(os.WriteFile(file(vm.Name+"-1.log"), make([]byte, 1<<20), 0600))
	list(vm.Name+"-1.log", "log")
	for _, disk := range disks(vm) {
		its := backing(disk)
		stem := strings.TrimSuffix(strings.SplitN(its.FileName, "] ", 2)[1], ".vmdk")
		its.FileName, its.Datastore, its.BackingObjectId = "["+datastore+"] "+stem+".vmdk", datastores[datastore], ""
		keys := []int32{list(stem+".vmdk", "diskDescriptor")}
		if datastore == vsan {
			its.BackingObjectId = its.Uuid
		} else {
			must(os.Rename(file(stem+flat), file(stem+ending)))
			keys = append(keys, list(stem+ending, "diskExtent"))
		}
		layout.Disk = append(layout.Disk, types.VirtualMachineFileLayoutExDiskLayout{Key: disk.Key,
			Chain: []types.VirtualMachineFileLayoutExDiskUnit{{FileKey: keys}}})
	}
	store := simulator.Map.Get(*datastores[datastore]).(*simulator.Datastore)
	if simulator.FindReference(store.Vm, vm.Self) == nil {
		store.Vm = append(store.Vm, vm.Self)
	}
	vm.LayoutEx, vm.Config.ChangeVersion = layout, time.Now().String()
}

// The simulator has no disk contents, so a disk gets this raw file as its flat one, as ESXi keeps it.
func fill(disk *types.VirtualDisk, stem, raw string) {
	os.Remove(file(stem + flat))
	must(os.Symlink(raw, file(stem+flat)))
	must(os.WriteFile(file(stem+".vmdk"), []byte("# Disk DescriptorFile\n"), 0600))
	content, err := os.Stat(raw)
	must(err)
	its := &types.VirtualDiskFlatVer2BackingInfo{Uuid: time.Now().String(), ContentId: "first", DiskMode: "persistent"}
	its.FileName = "[] " + stem + ".vmdk"
	disk.Backing, disk.CapacityInKB, disk.CapacityInBytes = its, content.Size()>>10, content.Size()
}

var cards int

func card(connected bool) *types.VirtualE1000 {
	cards++
	made := new(types.VirtualE1000)
	made.Key, made.MacAddress = int32(4000+cards), fmt.Sprintf("00:0c:29:00:00:%02x", cards)
	made.Connectable = &types.VirtualDeviceConnectInfo{StartConnected: connected, Connected: connected}
	return made
}

func give(vm *simulator.VirtualMachine, raw string) *types.VirtualDiskFlatVer2BackingInfo {
	disks(vm)[0].Key = 2000 // The first place on SCSI.
	fill(disks(vm)[0], vm.Name, raw)
	for index, device := range vm.Config.Hardware.Device {
		if shared, is := device.(*types.VirtualE1000); is {
			own := card(true)
			own.Backing, own.DeviceInfo = shared.Backing, shared.DeviceInfo
			vm.Config.Hardware.Device[index] = own
		}
	}
	vm.Config.Hardware.MemoryMB, vm.Guest.ToolsRunningStatus = 128, "guestToolsRunning"
	vm.Summary.Storage.Committed, vm.Config.ExtraConfig = 1<<20, nil
	place(vm, usual, flat)
	return backing(disks(vm)[0])
}

// Gives a VM one more device or setting.
func equip(vm *simulator.VirtualMachine, what string, more []string) {
	add := func(device types.BaseVirtualDevice, key int32, label string) {
		device.GetVirtualDevice().Key, device.GetVirtualDevice().DeviceInfo = key, &types.Description{Label: label}
		vm.Config.Hardware.Device = append(vm.Config.Hardware.Device, device)
	}
	switch what {
	case "disk": // key, file; the key 3000 is the first place on IDE
		disk := new(types.VirtualDisk)
		fill(disk, vm.Name+"_"+more[0], more[1])
		if more[0] == "3000" {
			disk.ControllerKey, disk.UnitNumber = 200, types.NewInt32(0)
		}
		add(disk, int32(number(more[0])), "Hard disk 2")
		place(vm, usual, flat)
	case "boot": // key of a disk
		vm.Config.BootOptions = &types.VirtualMachineBootOptions{BootOrder: []types.BaseVirtualMachineBootOptionsBootableDevice{
			&types.VirtualMachineBootOptionsBootableCdromDevice{},
			&types.VirtualMachineBootOptionsBootableDiskDevice{DeviceKey: int32(number(more[0]))}}}
	case "unplugged":
		unplugged := card(false)
		unplugged.Backing = &types.VirtualEthernetCardNetworkBackingInfo{
			VirtualDeviceDeviceBackingInfo: types.VirtualDeviceDeviceBackingInfo{DeviceName: "retired"}}
		add(unplugged, 4000, "Network adapter 0")
	case "tpm":
		vm.Config.Firmware = "efi"
		add(new(types.VirtualTPM), 11000, "Virtual TPM")
	case "serial":
		add(new(types.VirtualSerialPort), 9000, "Serial port 1")
	case "nested":
		vm.Config.NestedHVEnabled = yes
	case "option": // key, value
		vm.Config.ExtraConfig = append(vm.Config.ExtraConfig, &types.OptionValue{Key: more[0], Value: more[1]})
	case "bootDelay": // milliseconds
		vm.Config.BootOptions.BootDelay = number(more[0])
	case "smc":
		vm.Config.Hardware.VirtualSMCPresent = yes
	case "sharedBus": // for its first disk
		controller := new(types.ParaVirtualSCSIController)
		controller.BusNumber, controller.SharedBus = 1, types.VirtualSCSISharingPhysicalSharing
		add(controller, 1001, "SCSI controller 1")
		disks(vm)[0].ControllerKey, sharing[vm.Self.Value] = 1001, true
	case "multiWriter": // key, file, and where that is said: flag, option or nowhere. VMs with one file have one disk.
		disk := new(types.VirtualDisk)
		fill(disk, filepath.Base(more[1]), more[1])
		// Its content id never changes: nothing in one member tells that another has written.
		backing(disk).Uuid, backing(disk).EagerlyScrub = more[1], yes
		disk.UnitNumber, sharing[vm.Self.Value] = types.NewInt32(int32(number(more[0])-2000)), true
		if more[2] == "flag" {
			backing(disk).Sharing = string(types.VirtualDiskSharingSharingMultiWriter)
		} else if more[2] == "option" {
			equip(vm, "option", []string{fmt.Sprint("scsi0:", *disk.UnitNumber, ".sharing"), "multi-writer"})
		}
		add(disk, int32(number(more[0])), "Shared disk")
		place(vm, usual, flat)
	case "rdm": // in the place of its first disk
		disks(vm)[0].Backing = &types.VirtualDiskRawDiskMappingVer1BackingInfo{CompatibilityMode: "physicalMode",
			VirtualDeviceFileBackingInfo: backing(disks(vm)[0]).VirtualDeviceFileBackingInfo}
	case "mode": // of its first disk
		backing(disks(vm)[0]).DiskMode = more[0]
	default:
		panic("unknown equipment " + what)
	}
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
	case "ranges": // yes, no, or unannounced
		f.ranges = words[1]
	case "latency": // milliseconds for each request
		f.latency = time.Duration(number(words[1])) * time.Millisecond
	case "fail": // status, for so many requests for disks
		f.failsWith, f.failures = int(number(words[1])), number(words[2])
	case "move": // VM, datastore, and perhaps another ending for its flat files
		place(named(words[1]), words[2], append(words, flat)[3])
	case "equip": // VM, and see there
		equip(named(words[1]), words[2], words[3:])
	case "esxi": // it keeps no events from now on, as a bare host
		f.bare = true
	case "lack": // a privilege
		f.lacks = words[1]
	case "password": // the new one
		f.password = words[1]
	case "expire": // all sessions
		for cookie := range f.sessions {
			f.sessions[cookie] = false
		}
	case "refused": // sign-ins since the last question
		defer func() { f.refused = 0 }()
		return f.refused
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
	addDatastores()
	shop, disk := small(0, "old shop", "the shop's system")
	shop.Config.Firmware, shop.Config.GuestId = "efi", "windows9Server64Guest"
	small(1, "ledger", "the ledger")
	small(2, "web", "the pages")
	model.Service.Listen = &url.URL{Host: "127.0.0.1:0", User: url.UserPassword(user, password)}
	client, err := govmomi.NewClient(context.Background(), model.Service.NewServer().URL, true)
	must(err)
	listener, err := net.Listen("tcp", os.Args[1]+":0")
	must(err)
	f := &front{Listener: listener, behind: model.Service.ServeMux, open: map[net.Conn]bool{},
		ranges: "yes", password: password, sessions: map[string]bool{}}
	shown := certificate(os.Args[1])
	server := &http.Server{Handler: f, ConnState: f.track, ErrorLog: log.New(io.Discard, "", 0)}
	go server.Serve(tls.NewListener(f, &tls.Config{Certificates: []tls.Certificate{shown}}))
	fmt.Printf("%s %x\n", listener.Addr(), sha256.Sum256(shown.Certificate[0]))
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		switch order := lines.Text(); order {
		case "poweredOn", "poweredOff", "snapshot": // A new state of "old shop", without an event.
			shop.Config.ChangeVersion = time.Now().String()
			if order == "poweredOn" {
				disk.ContentId = shop.Config.ChangeVersion
			}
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
