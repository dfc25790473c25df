package io.holdfast.manager.sites.verification;

import io.holdfast.manager.problem.Texts;
import io.holdfast.manager.problem.Words;

/** What a verification has to say, in English and Chinese. */
enum VerifyText {
    COMPARING("Comparing {0} ({1} of {2})", "正在比对 {0}（第 {1} 台，共 {2} 台）"),
    QUEUED("Waiting for other work on the plan {0}", "正在等待计划 {0} 的其他任务"),
    REPLACED("A verification that a person has ordered takes its place.", "已由人工发起的校验取代。"),
    DIFFERENCE("{1} KiB of {0}, from byte {2} on", "{0} 自第 {2} 字节起有 {1} KiB 不一致"),
    MENDED("The replica of {0} differed, and is mended: {1}", "{0} 的容灾副本曾与源不一致，现已修复：{1}"),
    FAILED("{0} is not verified: {1}", "{0} 未完成校验：{1}"),
    STUCK("It has made no progress for {0} minutes.", "已有 {0} 分钟没有进展。"),
    LEFT(
            "The verification has stopped: the plan has moved to the other site or was removed, or a VM has left it. Verify again at the primary site.",
            "计划已切换或已移除，或有虚拟机被移出计划。请在主站点重新校验。"),
    MORE("{0} more", "另有 {0} 项");

    private final String english;
    private final String chinese;

    VerifyText(String english, String chinese) {
        this.english = english;
        this.chinese = chinese;
    }

    Words of(Object... arguments) {
        return Words.fill("verify-" + Texts.code(this), english, chinese, arguments);
    }
}
