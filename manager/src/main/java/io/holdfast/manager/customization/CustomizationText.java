package io.holdfast.manager.customization;

import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;

/** How a customization stands, in English and Chinese. */
enum CustomizationText {
    AT_START("The guest gets the name {0} when the VM starts.", "虚拟机启动后，客户机将被命名为 {0}。"),
    UNDER_WAY("The guest is being customized as {0}.", "正在将客户机自定义为 {0}。"),
    DONE("The guest was customized as {0}.", "客户机已自定义为 {0}。"),
    NO_GUEST_AGENT(
            "No guest agent answers. Install and start qemu-guest-agent in the guest.",
            "客户机代理没有响应。请在客户机中安装并启动 qemu-guest-agent。"),
    NOT_RUN(
            "The guest agent has not finished the script ({0}). It must allow guest-exec.",
            "客户机代理未能执行完脚本（{0}）。它必须允许 guest-exec。"),
    SCRIPT_FAILED(
            "A command has failed in the guest. Read /var/log/holdfast-customization.log there.",
            "客户机中的命令执行失败。请查看其中的 /var/log/holdfast-customization.log。"),
    NO_ADAPTER("The guest does not see its network adapter. Check its driver.", "客户机未识别到网卡。请检查驱动程序。"),
    UNKNOWN_NETWORK(
            "The guest has none of netplan, ifupdown, NetworkManager and systemd-networkd. Its network adapters are down until it restarts. Set its address by hand.",
            "客户机未使用 netplan、ifupdown、NetworkManager 或 systemd-networkd。其网卡已停用，重启后恢复。请手动设置地址。"),
    NO_ADDRESS("The guest has not taken its address. Set it by hand.", "客户机未能启用指定的地址。请手动设置。"),
    ADDRESSES_PENDING(
            "Its IP addresses may not have changed. That needs a running guest whose qemu-guest-agent allows guest-exec. Set them by hand.",
            "其 IP 地址可能尚未更改。这需要客户机正在运行，且其 qemu-guest-agent 允许 guest-exec。请手动设置。"),
    ADDRESS_UNKNOWN(
            "The guest's network settings lack an IP address that the plan names. Set it by hand, and correct the plan.",
            "客户机的网络配置中没有计划所列的某个 IP 地址。请手动设置，并更正计划。"),
    NOT_GENERALIZED(
            "Windows has ignored the answer file. Run sysprep /generalize /oobe /shutdown in the original, and copy it again.",
            "Windows 未使用应答文件。请在原虚拟机中运行 sysprep /generalize /oobe /shutdown，然后重新复制。"),
    NOT_JOINED(
            "Windows has not joined the domain. Read NetSetup.log in its folder debug, and join by hand.",
            "Windows 未能加入域。请查看其 debug 文件夹中的 NetSetup.log，并手动加域。"),
    UNCONFIRMED(
            "Windows has not confirmed the guest customization within an hour, and the answer file is deleted. Check the result on the VM's console. Windows can only confirm it if the guest agent is installed.",
            "Windows 在一小时内未确认结果，应答文件已删除。请查看其控制台。只有安装了客户机代理才能确认。"),
    REVERTED(
            "A revert to an earlier snapshot may have undone the guest customization, and the answer file is deleted. Set the host name and IP address by hand, or deploy the VM again.",
            "还原到较早的快照可能已撤销自定义，且应答文件已删除。请手动设置名称和地址，或重新创建虚拟机。"),
    EXPIRED(
            "The VM was not started within a week, and its answer file is deleted. Make the VM again.",
            "虚拟机在一周内未启动，其应答文件已删除。请重新创建虚拟机。");

    private final String english;
    private final String chinese;

    CustomizationText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    Words of(Object... arguments) {
        return Words.fill("customization-" + Texts.code(this), english, chinese, arguments);
    }
}
