package io.holdfast.manager.frame.problem;

/** Refusals about templates and guest customization, in both languages. */
public enum TemplateProblem implements ProblemKind {
    TEMPLATE_NO_DISK(422),
    NOT_A_TEMPLATE(422),
    TEMPLATE_INCOMPLETE(409),
    IMAGE_COPY_CHANGED(422),
    ISO_COPY_UNREADABLE(422),
    ADDRESS_TAKEN(409),
    FIELDS_EXCLUDE(422),
    VOLUME_SECRET(409),
    VOLUME_SECRET_FIRMWARE(409),
    CUSTOMIZATION_NAME(422),
    CUSTOMIZATION_VALUE(422),
    CUSTOMIZATION_SECRET(409),
    CUSTOMIZATION_PASSWORD(422),
    CUSTOMIZATION_GATEWAY(422),
    CUSTOMIZATION_WINDOWS_ONLY(422),
    CUSTOMIZATION_NO_SYSTEM(422),
    CUSTOMIZATION_NO_GUEST_AGENT(409),
    CUSTOMIZATION_NO_DATASTORE(409);

    private final int status;

    TemplateProblem(int status) {
        this.status = status;
    }

    @Override
    public int status() {
        return status;
    }
}
