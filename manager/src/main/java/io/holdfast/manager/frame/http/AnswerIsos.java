package io.holdfast.manager.frame.http;

import io.holdfast.core.volumes.Volume;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.TemplateProblem;
import java.util.regex.Pattern;

/** The ISO from which Windows reads its passwords is for the VM that it was made with. Nobody takes it elsewhere. */
public final class AnswerIsos {
    /** Its name is that of its VM, followed by this. */
    public static final String NAME = "answers.iso";

    public static final long SIZE_BYTES = 2880 * 1024;

    /** Its file never gets another name, whatever the volume is called. */
    private static final Pattern FILE =
            Pattern.compile(".*-answers-\\p{XDigit}{12}(\\.hfk\\p{XDigit}+)?\\.iso(-\\d+)?");

    private AnswerIsos() {}

    /** Refuses such an ISO as something to download, to copy or to put into a VM. */
    public static Volume refuse(String field, Volume volume) {
        if (isOne(volume)) {
            throw ProblemException.about(field, TemplateProblem.CUSTOMIZATION_SECRET, volume.name());
        }
        return volume;
    }

    static boolean isOne(Volume volume) {
        boolean sized = volume.sizeBytes() == SIZE_BYTES || volume.lineage().firstSizeBytes() == SIZE_BYTES;
        return sized && !volume.image() && FILE.matcher(volume.file()).matches();
    }
}
