package io.holdfast.manager.appliances;

import io.holdfast.api.Api;
import io.holdfast.core.text.Sentence;
import io.holdfast.manager.problem.ProblemException;
import io.holdfast.manager.problem.Texts;
import java.util.List;
import java.util.stream.Stream;

/** What the reader refuses, and what it notes, in English and Chinese. */
enum ApplianceText {
    WHICH_FILE("Choose one OVA, OVF, VMX or disk. There are: {0}.", "请选择一个 OVA、OVF、VMX 或磁盘文件。现有：{0}。"),
    ARCHIVE(
            "{0} is an archive, such as a ZIP. Unpack it, and import what it holds.",
            "{0} 是 ZIP 之类的压缩包。请先解压，再导入其中的文件。"),
    UNPACK(
            "{0} is compressed, or holds sparse files. Unpack it with tar, and import its files.",
            "{0} 经过压缩或含有稀疏文件。请先用 tar 解包，再导入其中的文件。"),
    CUT_OFF("{0} is cut off, or damaged. Fetch or export it again.", "{0} 不完整或已损坏。请重新下载或导出。"),
    NO_DESCRIPTOR("{0} holds no .ovf file. Unpack it, and import the disk.", "{0} 中没有 .ovf 文件。请先解包，再导入磁盘。"),
    LACKS_FILE("The file {0} is missing. It must come with the file that names it.", "缺少文件 {0}。请将其与引用它的文件一并提供。"),
    LONG_TEXT("The description in {0} has more than 4 MiB. Import its disk alone.", "{0} 中的描述超过 4 MiB。请单独导入其磁盘。"),
    MANY_PARTS("The appliance has too many files. Export it again, without chunks.", "该设备包含的文件过多。请重新导出，且不要分块。"),
    TOO_MANY("{0} has more than {1} parts. Export it again, in fewer.", "{0} 的组成部分超过 {1} 个。请减少数量后重新导出。"),
    NO_XML("{0} can't be read ({1}). Export it again.", "无法读取 {0}（{1}）。请重新导出。"),
    NO_VM("{0} describes no virtual machine. Export it again, or import a disk.", "{0} 未描述任何虚拟机。请重新导出，或导入磁盘。"),
    ENCRYPTED("{0} is encrypted. Remove the encryption in VMware first.", "{0} 已加密。请先在 VMware 中解除加密。"),
    UNIT(
            "{0} gives a size in the unknown unit \"{1}\". Write it as \"byte * 2^20\".",
            "{0} 使用了未知的容量单位“{1}”。请写成“byte * 2^20”的形式。"),
    MANIFEST_DAMAGED(
            "The manifest has no usable checksum for {0}. Fetch or export it again.", "清单文件中 {0} 的校验和不可用。请重新下载或导出。"),
    EDITED(
            "{0} does not match its checksum. If you have edited it, leave the manifest out.",
            "{0} 与校验和不符。如果您修改过该文件，请去掉清单文件。"),
    ONE_SIZE(
            "The appliance {0} offers no sizes (OVF deployment options) to choose from. Import it without a size.",
            "{0} 未提供多种规格。请勿指定规格。"),
    WHICH_SIZE("{0} has no size \"{1}\". Choose one of: {2}.", "{0} 没有规格“{1}”。可选：{2}。"),
    DISK_UNDESCRIBED(
            "{0} names neither a file nor a size for the disk \"{1}\". Export it again.",
            "{0} 未给出磁盘“{1}”的文件或容量。请重新导出。"),
    SNAPSHOT(
            "The disk {0} is a snapshot, and needs its parent. Delete the snapshots, and export again.",
            "磁盘 {0} 是快照，需要其父磁盘。请删除快照后重新导出。"),
    PIECE(
            "{0} is one piece of a split disk. Import its descriptor, with all pieces beside it.",
            "{0} 只是分卷磁盘的一部分。请导入其描述文件，并一并提供所有分卷。"),
    DISK_KIND(
            "The disk {0} is encrypted, a raw device mapping, or of a rare kind. Export it as an OVA.",
            "磁盘 {0} 已加密、属于裸设备映射或类型少见。请导出为 OVA。"),
    SAME_FILE(
            "{0} has two disks named like {1}. Put one into a subfolder, and write that path into the VMX.",
            "{0} 中有两块磁盘与 {1} 同名。请将其中一块放入子文件夹，并在 VMX 中填写该路径。"),
    SHARED(
            "The disk {0} is shared with other virtual machines. Here each would write to a copy of its own. Remove it "
                    + "from the virtual machine, or end the sharing, and export again.",
            "磁盘 {0} 与其他虚拟机共享。导入后每台虚拟机只会写入各自的副本。请从虚拟机中移除该磁盘或取消共享，然后重新导出。"),
    PROCESSOR(
            "The guest of {0} is made for another processor ({1}). Get its edition for x86 or ARM64.",
            "{0} 的客户机适用于其他处理器（{1}）。请获取其 x86 或 ARM64 版本。"),
    ARM64(
            "This is an ARM64 guest. It gets UEFI without Secure Boot, and needs virtio drivers.",
            "这是 ARM64 客户机。它将使用不带安全启动的 UEFI，并需要 virtio 驱动。"),

    NO_SIZE("The file does not name both vCPUs and memory. Check them.", "文件未完整给出 CPU 核数和内存，请核对。"),
    NO_DISK("It has no disk.", "该虚拟机没有磁盘。"),
    UEFI_ENTRIES("UEFI's boot entries stay behind.", "UEFI 启动项不会导入。"),
    NEW_TPM(
            "It gets a new, empty TPM. Suspend BitLocker before the export, or have its recovery key.",
            "将使用全新的空 TPM。请在导出前暂停 BitLocker，或备好恢复密钥。"),
    NO_TPM("The TPM stays behind, because it needs UEFI here.", "TPM 不会导入，因为本平台的 TPM 需要 UEFI。"),
    NEW_MAC(
            "The MAC address {0} is in use here, or not valid. Its adapter gets a new one.",
            "MAC 地址 {0} 已被占用或无效，该网卡将获得新地址。"),
    DISCONNECTED(
            "The adapter ({0}) was disconnected, and stays behind. Add an adapter if the guest may be on that network.",
            "网卡（{0}）原本处于断开状态，不会导入。如果客户机可以接入该网络，请另行添加网卡。"),
    BOOT_GUESSED(
            "The file does not say which disk boots. It is {0} ({1}), unless that has no boot record. If that is wrong, use vm set --boot-disk.",
            "文件未指明启动磁盘。将从 {0}（{1}）启动，除非它没有引导记录。如不正确，请使用 vm set --boot-disk。"),
    NONPERSISTENT(
            "The disk {0} forgot its changes at each power-off. Here it keeps its changes. Revert to a snapshot instead.",
            "磁盘 {0} 原本在每次关机时丢弃更改，导入后会保留更改。请改用快照还原。"),
    BIOS_UUID("It gets a new BIOS UUID. A licence may ask to be activated again.", "将使用新的 BIOS UUID，许可证可能需要重新激活。"),
    SOCKETS(
            "It had {0} cores in each socket. That layout stays behind. Mind licences that count sockets.",
            "原来每个插槽有 {0} 个核，该布局不会导入。请注意按插槽计数的许可证。"),
    NESTED(
            "Nested virtualization stays behind. Switch it on with vm set --nested-virtualization true.",
            "嵌套虚拟化设置不会导入。可用 vm set --nested-virtualization true 开启。"),
    SETTINGS("These settings ({0}) stay behind: {1}.", "以下设置（{0} 项）不会导入：{1}。"),
    DEVICES("These devices stay behind: {0}.", "以下设备不会导入：{0}。"),
    DISC(
            "The ISO {0} stays behind. Upload it as an image, and put it into the drive.",
            "ISO {0} 不会导入。请将其作为镜像上传，再放入光驱。"),
    UNUSED_DISK("The disk {0} belongs to no virtual machine, and stays behind.", "磁盘 {0} 不属于任何虚拟机，不会导入。"),
    PROPERTIES(
            "Its vApp properties ({0}), such as addresses and passwords, stay behind. Set them in the guest.",
            "vApp 属性（{0} 项，例如地址和密码）不会导入。请在客户机中设置。"),
    START_ORDER("The start order stays behind. Make a rule of dependency for it.", "启动顺序不会导入。请另行创建依赖规则。"),
    SUSPENDED(
            "It is suspended. Its memory stays behind, so it boots as after a power cut.",
            "该虚拟机处于挂起状态。内存不会导入，启动时相当于断电后重启。");

    private static final int UNPROCESSABLE = 422;

    private final String english;
    private final String chinese;

    ApplianceText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    /** A stranger's file must not steer the terminal that shows its words. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cc}+", " ").strip();
    }

    Api.Text note(Object... arguments) {
        List<String> words = Stream.of(arguments)
                .map(argument -> printable(String.valueOf(argument)))
                .toList();
        return new Api.Text()
                .code("appliance-" + Texts.code(this))
                .text(Texts.translations(Sentence.fill(english, words, false), Sentence.fill(chinese, words, true)));
    }

    ProblemException refusal(Object... arguments) {
        Api.Text said = note(arguments);
        return ProblemException.said(
                UNPROCESSABLE, said.code(), null, said.text().en(), said.text().zh());
    }
}
