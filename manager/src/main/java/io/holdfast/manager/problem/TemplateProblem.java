package io.holdfast.manager.problem;

import java.util.List;
import java.util.Locale;

/** Refusals about templates and guest customization, in both languages. */
public enum TemplateProblem implements ProblemKind {
    TEMPLATE_NO_DISK(422, "{0} has no disk. Add one before you make a template of it.", "{0} 没有磁盘。请先添加磁盘，再创建模板。"),
    NOT_A_TEMPLATE(422, "{0} is not a template. Choose one from the list of templates.", "{0} 不是模板。请从模板列表中选择。"),
    TEMPLATE_INCOMPLETE(
            409, "Template {0} has lost its disk {1}. Make the template again.", "模板 {0} 的磁盘 {1} 已丢失。请重新创建模板。"),
    FIELDS_EXCLUDE(422, "The fields {0} and {1} exclude each other. Leave one out.", "字段 {0} 与 {1} 不能同时使用。请去掉其中一个。"),
    CUSTOMIZATION_NAME(
            422,
            "{0} can't be the name of this guest. Give a host name of at most {1} letters, digits and dashes, and not only digits.",
            "{0} 不能用作该客户机的名称。主机名最多 {1} 个字符，只能包含字母、数字和连字符，且不能全是数字。"),
    CUSTOMIZATION_VALUE(422, "The field {0} is not valid. Write it like this: {1}", "字段 {0} 无效。请参照此格式填写：{1}"),
    CUSTOMIZATION_PASSWORD(
            422,
            "The field {0} is empty, too long or has a control character. Type the password again.",
            "字段 {0} 为空、过长或含有控制字符。请重新输入密码。"),
    CUSTOMIZATION_GATEWAY(
            422, "The gateway {0} is not in the subnet of {1}. Check both.", "网关 {0} 不在 {1} 所在的子网内。请检查这两项。"),
    CUSTOMIZATION_WINDOWS_ONLY(
            422,
            "The field {0} is only for Windows, and this VM is not marked as Windows. Leave it out, or mark the original.",
            "字段 {0} 仅适用于 Windows，而该虚拟机未标记为 Windows。请去掉该字段，或先标记原虚拟机。"),
    CUSTOMIZATION_NO_SYSTEM(
            422,
            "Only an installed system can be customized. Begin with a template, a clone or an image.",
            "只能自定义已安装的系统。请从模板、克隆或镜像创建虚拟机。"),
    CUSTOMIZATION_NO_GUEST_AGENT(
            409,
            "No guest agent answers in {0}, so its clone would keep its name and address. Install qemu-guest-agent there, or leave the guest as it is.",
            "{0} 中的客户机代理没有响应，其克隆将沿用原有名称和地址。请先安装 qemu-guest-agent，或保持客户机不变。"),
    CUSTOMIZATION_NO_DATASTORE(
            409,
            "The answer file for Windows is an ISO, which a SAN does not hold. Add a datastore that is NFS or a shared directory.",
            "Windows 应答文件是一个 ISO，无法存放在 SAN 上。请添加 NFS 或共享目录类型的数据存储。"),
    CUSTOMIZATION_OLD_AGENT(
            409,
            "The agent of host {0} is too old to write an answer file for Windows. Upgrade it.",
            "主机 {0} 的代理版本过旧，无法生成 Windows 应答文件。请先升级。");

    private final int status;
    private final String english;
    private final String chinese;

    TemplateProblem(int status, String english, String chinese) {
        this.status = status;
        this.english = english;
        this.chinese = chinese;
    }

    @Override
    public int status() {
        return status;
    }

    @Override
    public String code() {
        return Texts.code(this);
    }

    @Override
    public String text(Locale language, List<String> arguments) {
        return ProblemText.filled(english, chinese, language, arguments);
    }
}
