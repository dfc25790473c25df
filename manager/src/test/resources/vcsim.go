// VMware's simulator of vCenter, with one cluster that has a setting of each kind.
// Prints its address and its certificate's fingerprint, and ends with its standard input.
// Each line of input is a new state of the VM "old shop": poweredOn, poweredOff, or snapshot.
package main

import (
	"bufio"
	"crypto/sha256"
	"crypto/tls"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"time"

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

// The simulator has no disk contents, so one VM gets a flat file as ESXi keeps it.
func shop() (*simulator.VirtualMachine, *types.VirtualDiskFlatVer2BackingInfo) {
	vm := simulator.Map.Get(find("VirtualMachine", "DC0_H0_VM", []int{0})[0]).(*simulator.VirtualMachine)
	vm.Name, vm.Config.Firmware, vm.Config.GuestId = "old shop", "efi", "windows9Server64Guest"
	vm.Config.Hardware.MemoryMB = 128
	store := simulator.Map.Any("Datastore").(*simulator.Datastore)
	content := make([]byte, 1<<20)
	copy(content, "the shop's system")
	if err := os.WriteFile(filepath.Join(store.Info.GetDatastoreInfo().Url, "old shop-flat.vmdk"), content, 0600); err != nil {
		panic(err)
	}
	backing := new(types.VirtualDiskFlatVer2BackingInfo)
	backing.FileName = "[" + store.Name + "] old shop.vmdk"
	for _, device := range vm.Config.Hardware.Device {
		if disk, is := device.(*types.VirtualDisk); is {
			disk.Backing, disk.CapacityInKB, disk.CapacityInBytes = backing, 1024, 1<<20
		}
	}
	return vm, backing
}

func main() {
	model := simulator.VPX()
	model.Machine = 4
	defer model.Remove()
	if err := model.Create(); err != nil {
		panic(err)
	}
	cluster := simulator.Map.Any("ClusterComputeResource").(*simulator.ClusterComputeResource)
	configure(cluster.ConfigurationEx.(*types.ClusterConfigInfoEx))
	vm, disk := shop()
	model.Service.TLS = new(tls.Config)
	model.Service.Listen = &url.URL{Host: "127.0.0.1:0", User: url.UserPassword("reader", "s<&>t")}
	server := model.Service.NewServer()
	fmt.Printf("%s %x\n", server.URL.Host, sha256.Sum256(server.Certificate().Raw))
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); fmt.Println("done") {
		vm.Config.ChangeVersion = time.Now().String()
		vm.Runtime.PowerState, disk.Parent = types.VirtualMachinePowerState(lines.Text()), nil
		if lines.Text() == "snapshot" {
			vm.Runtime.PowerState, disk.Parent = "poweredOff", new(types.VirtualDiskFlatVer2BackingInfo)
		}
	}
}
