package io.holdfast.manager.frame.problem;

import io.holdfast.core.text.Sentence;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the management interface itself refuses, in both languages; what the core refuses has its texts in the core.
 * {@code {0}} is the first argument.
 */
public enum ProblemText implements ProblemKind {
    HOST_NAME(421),
    CROSS_SITE(403),
    CONTENT_TYPE(415),
    CHARSET(400),
    CHARACTER(400),
    BODY_LARGE(413),
    BODY_SLOW(408),
    BODY_UNREADABLE(400),
    HTTP_REFUSED(400),
    HTTP_FAILED(500),
    TOO_MANY_STREAMS(503),
    BODY_NOT_JSON(400),
    BODY_NO_OBJECT(400),
    FIELD_REQUIRED(400),
    ADDRESS_WITHOUT_ADAPTER(400),
    FIELD_TYPE(400),
    FIELD_UNKNOWN(400),
    FIELD_VALUE(400),
    PARAMETER(400),
    PARAMETER_UNKNOWN(400),
    PARAMETER_TWICE(400),
    LOCATION(400),
    LOCAL_FOLDER(400),
    LOCATION_TAKEN(409),
    ADDRESS_FORM(400),
    ADDRESS(400),
    CLUSTER_FULL(409),
    NOT_FOUND(404),
    IN_OTHER_CLUSTER(404),
    AMBIGUOUS(409),
    NAME_TAKEN(409),
    NO_PATH(404),
    BMC_WRONG_PASSWORD(422),
    CHAP_MALFORMED(422),
    CEPH_MALFORMED(400),
    CEPH_OTHER_KIND(422),
    CEPH_UNREACHED(422),
    CEPH_NEEDS_HOST(409),
    CEPH_HOST_AWAY(409),
    CEPH_ONLY_HOST(409),
    CEPH_UNFIT(422),
    CHAP_NEEDS_ISCSI(422),
    CHAP_NOT_DEMANDED(422),
    CHAP_REFUSED(422),
    VERSION_NEEDS_NFS(422),
    NFS_VERSION_UNKNOWN(422),
    NFS_VERSION_REFUSED(422),
    DATASTORE_NO_HOST(409),
    DATASTORE_NOT_WRITABLE(422),
    DATASTORE_NOT_SHARED(422),
    DISK_NO_HOST(409),
    DISK_UNREADABLE(422),
    DISK_NEEDS_FILE(422),
    DISK_FORMAT(422),
    DISK_SMALLER(422),
    DISK_NOT_BOOTABLE(422),
    RECEIVER_NAME(422),
    RECEIVER_KIND(400),
    MAIL_ADDRESS(422),
    WEB_ADDRESS(422),
    BACKUP_FAILED(502),
    BACKUP_IN_USE(409),
    BACKUP_DAMAGED(409),
    BACKUP_UNVERIFIED(409),
    PLAN_UNKNOWN_VM(422),
    BACKUP_NOT_OPEN(409),
    BACKUP_KEY(422),
    BACKUP_APPEND_ONLY(409),
    TAG_BOTH_WAYS(422),
    VM_PATIENCE(422),
    RESTORE_AT_ONCE(422),
    RESTORE_TARGET(422),
    FIELD_FORM(400),
    VOLUME_FAILED(502),
    CHANGE_NO_HOST(409),
    CHANGE_REFUSED(502),
    HOST_NOT_CONNECTED(409),
    VM_IN_TRANSITION(409),
    CHANGE_UNCONFIRMED(502),
    CHANGE_LATER(502),
    SNAPSHOT_FAILED(502),
    SNAPSHOT_LEFT(409),
    VOLUME_NO_HOST(409),
    COPY_TOO_LARGE(409),
    COPY_NO_ROOM(409),
    VOLUME_LENGTH(411),
    VOLUME_DONE(409),
    UPLOAD_BROKE_OFF(409),
    VOLUME_BROKE_OFF(502),
    DOWNLOAD_HERE(422),
    DOWNLOAD_REFUSED(422),
    DOWNLOAD_FAILED(502),
    SHA256(422),
    CHECKSUM_FORM(422),
    CHECKSUM_DIFFERS(422),
    PIECE_DIFFERS(422),
    UPLOAD_PIECES(422),
    FILE_ARCHIVE(422),
    FILE_WHOLE_VM(422),
    FILE_PACKING(422),
    FILE_OTHER_FORMAT(422),
    FILE_TEXT(422),
    FILE_NO_DISK(422),
    FILE_CUT_OFF(422),
    FILE_NEEDS_PARENT(422),
    FILE_NEEDS_OTHERS(422),
    IMAGE_LARGER(422),
    GUEST_NAME(422),
    GUEST_USER(422),
    GUEST_ADDRESS(422),
    PUBLIC_KEY(422),
    DISC_KEPT(502),
    DISC_NOT_TAKEN(502),
    VM_DOWN(409),
    GUEST_SILENT(502),
    RESET_FAILED(502),
    DEVICE_NOT_PLUGGED(502),
    DEVICE_UNCERTAIN(502),
    DEVICE_KEPT(502),
    SCREEN_DOWN(409),
    SCREEN_REFUSED(502),
    NO_FAILOVER(409),
    HOST_BUSY(409),
    KEY_REUSED(422),
    CHANGED_MEANWHILE(409),
    FORM_TOO_OLD(409),
    DRILL_SCHEDULED(409),
    KEY_LONG(400),
    ON_NODE_ONLY(403),
    NOT_LEADER(503),
    NO_PEER(409),
    PEER_NOT_READY(409),
    ALREADY_PAIR(409),
    SETUP_FAILED(409),
    ARBITER_ON_NODE(409),
    ARBITER_HOST_SILENT(409),
    ARBITER_HOST_WORKED_ON(409),
    ARBITER_NOT_INSTALLED(409),
    ARBITER_NOT_NOW(409),
    ARBITER_ELSEWHERE(409),
    ARBITER_NO_PAIR(409),
    ARBITER_NOT_ON_HOST(409),
    ARBITER_HERE(409),
    ARBITER_CODE(400),
    OUTCOME_UNKNOWN(503),
    BUSY(503),
    TIMEOUT(503),
    CONSOLE_INCOMPLETE(500),
    INTERNAL(500);

    private static final Map<String, String> CHINESE_KINDS =
            Stream.of(KindText.values()).collect(Collectors.toMap(KindText::english, KindText::chinese));

    private final int status;

    ProblemText(int status) {
        this.status = status;
    }

    @Override
    public int status() {
        return status;
    }

    public static String filled(String english, String chinese, Locale language, List<String> arguments) {
        boolean chineseWanted = Texts.isChinese(language);
        return Sentence.fill(
                chineseWanted ? chinese : english,
                arguments.stream()
                        .map(argument -> chineseWanted ? CHINESE_KINDS.getOrDefault(argument, argument) : argument)
                        .toList(),
                chineseWanted);
    }
}
