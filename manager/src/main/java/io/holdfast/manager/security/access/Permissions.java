package io.holdfast.manager.security.access;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The one table of which operation needs which role, and how many people. A test fails for an operation that isn't in
 * it.
 */
public final class Permissions {
    /**
     * {@code open}: without signing in. The fourth column is the narrowest {@link Scope} on which the role is enough;
     * without it the role must be global. A route with a scope must find everything by {@code rest.Directory}, and a
     * list with the scope {@code group} must filter its items. Every operation but a GET ends with its {@link Eyes}.
     */
    private static final String TABLE = """
            open              GET    /status
            open              POST   /session                                                 one
            open              GET    /session/openid
            open              POST   /session/openid                                          one
            viewer            GET    /session                                        group
            viewer            DELETE /session                                        group    one
            viewer            PUT    /session/password                               group    one
            viewer            POST   /session/second-factor                          group    one
            viewer            PUT    /session/second-factor                          group    one
            open              GET    /session/challenge
            viewer            GET    /session/passkeys                               group
            viewer            POST   /session/passkeys                               group    one
            viewer            DELETE /session/passkeys/{passkey}                     group    one
            security-officer  DELETE /accounts/{account}/second-factor                        one
            viewer            GET    /certificate
            security-officer  PUT    /certificate                                             one
            security-officer  DELETE /certificate                                             one
            viewer            GET    /authority
            security-officer  POST   /authority/change                                        one
            security-officer  GET    /accounts
            security-officer  POST   /accounts                                                one
            security-officer  GET    /accounts/{account}
            security-officer  PATCH  /accounts/{account}                                      one
            security-officer  DELETE /accounts/{account}                                      one
            security-officer  POST   /accounts/{account}/link                                 one
            security-officer  GET    /directory
            security-officer  PUT    /directory                                               one
            security-officer  DELETE /directory                                               one
            security-officer  POST   /directory/actions/find                                  one
            security-officer  GET    /openid
            security-officer  PUT    /openid                                                  one
            security-officer  DELETE /openid                                                  one
            security-officer  GET    /idle-limits
            security-officer  PATCH  /idle-limits                                             one
            security-officer  GET    /tokens
            security-officer  POST   /tokens                                                  one
            security-officer  DELETE /tokens/{token}                                          one
            auditor           GET    /audit
            auditor           GET    /audit/verification
            auditor           GET    /audit/settings
            auditor           PATCH  /audit/settings                                          two-if

            viewer            GET    /openapi.yaml                                   group
            viewer            GET    /metrics                                        group
            administrator     GET    /support-bundle/content
            viewer            GET    /events/stream                                  group
            viewer            GET    /events                                         group
            viewer            GET    /tasks                                          group
            administrator     POST   /tasks                                                   one
            viewer            GET    /tasks/{task}                                   group
            administrator     PATCH  /tasks/{task}                                            one
            operator          POST   /tasks/{task}/actions/cancel                    group    one
            viewer            GET    /alarms                                         group
            viewer            GET    /alarm-overview                                 group
            viewer            GET    /alarms/{alarm}                                 group
            operator          PUT    /alarms/{alarm}/acknowledgement                 group    one
            operator          DELETE /alarms/{alarm}/acknowledgement                 group    one
            viewer            GET    /silences                                       group
            viewer            GET    /approvals                                      group
            viewer            POST   /approvals/{approval}/actions/approve           group    one
            viewer            DELETE /approvals/{approval}                           group    one
            operator          POST   /silences                                       group    one
            operator          DELETE /silences/{silence}                             group    one
            viewer            GET    /thresholds                                     group
            operator          PATCH  /thresholds/{threshold}                         group    one
            operator          DELETE /thresholds/{threshold}                         group    one
            viewer            GET    /readiness                                      cluster
            viewer            GET    /failovers                                      cluster
            viewer            GET    /failovers/{failover}                           cluster
            viewer            GET    /failover-records
            viewer            GET    /failover-records/{record}/content
            viewer            GET    /clusters/{cluster}/availability                cluster

            viewer            GET    /backup-repositories
            administrator     PUT    /backup-repositories/{repository}                        two-if
            administrator     DELETE /backup-repositories/{repository}                        two
            administrator     POST   /backup-repositories/{repository}/actions/prune          one
            administrator     POST   /backup-repositories/{repository}/actions/check          one
            viewer            GET    /backup-repositories/{repository}/backups
            operator          POST   /backup-repositories/{repository}/backups/{backup}/actions/restore  one
            operator          POST   /backup-repositories/{repository}/backups/{backup}/actions/test  one
            administrator     POST   /backup-repositories/{repository}/backups/{backup}/actions/delete  two
            operator          POST   /vms/{vm}/backups                                        one
            viewer            GET    /backup-jobs
            viewer            GET    /backup-jobs/{job}
            operator          DELETE /backup-jobs/{job}                                       one
            viewer            GET    /backup-policies
            administrator     PUT    /backup-policies/{policy}                                two-if
            administrator     DELETE /backup-policies/{policy}                                two
            viewer            GET    /backup-status
            administrator     POST   /backup-signing-key                                      one
            administrator     POST   /backup-signing-key/actions/retire                       one
            operator          POST   /backup-repositories/{repository}/backups/{backup}/disks/{disk}/actions/open  one
            operator          GET    /backup-repositories/{repository}/backups/{backup}/disks/{disk}/files
            operator          GET    /backup-repositories/{repository}/backups/{backup}/disks/{disk}/content
            viewer            GET    /backup-repositories/{repository}/site-backups
            operator          POST   /backup-repositories/{repository}/site-backups           one
            administrator     GET    /backup-repositories/{repository}/site-backups/{backup}/content
            administrator     POST   /backup-repositories/{repository}/site-backups/{backup}/actions/import  one
            viewer            GET    /recovery-plans
            administrator     PUT    /recovery-plans/{plan}                                   one
            administrator     DELETE /recovery-plans/{plan}                                   two-if
            operator          POST   /recovery-plans/{plan}/actions/drill                     one
            administrator     POST   /recovery-plans/{plan}/actions/recover                   two

            administrator     POST   /recovery-plans/{plan}/actions/switch-over               one
            viewer            GET    /recovery-plans/{plan}/rpo-history
            administrator     POST   /recovery-plans/{plan}/actions/pause                     one
            administrator     POST   /recovery-plans/{plan}/actions/resume                    one
            administrator     POST   /vms/{vm}/actions/seed                                   one
            operator          POST   /recovery-plans/{plan}/actions/verify                    one
            operator          POST   /recovery-plans/{plan}/actions/test-failover             one
            administrator     POST   /recovery-plans/{plan}/actions/failover                  two
            administrator     POST   /recovery-plans/{plan}/actions/confirm-home              two
            viewer            GET    /encryption
            administrator     POST   /encryption/recovery-key                                 one
            administrator     PUT    /encryption/recovery-key                                 two
            administrator     POST   /encryption/unlock                                       one
            administrator     POST   /encryption/rotate                                       one
            administrator     PUT    /encryption/key-server                                   two
            administrator     DELETE /encryption/key-server                                   two
            operator          POST   /vms/{vm}/actions/encrypt                       cluster  two-if
            viewer            GET    /replicas                                       cluster
            administrator     POST   /vms/{vm}/actions/recover                       cluster  two
            administrator     POST   /vms/{vm}/points                                cluster  one
            administrator     DELETE /vms/{vm}/points/{point}                        cluster  two
            viewer            GET    /replica-retention
            administrator     PATCH  /replica-retention                                       two-if
            administrator     POST   /site-leases/{lease}/actions/thaw                        two
            viewer            GET    /recovery-reports
            viewer            GET    /peer-sites
            administrator     PUT    /peer-sites/{site}                                       one
            administrator     DELETE /peer-sites/{site}                                       one
            administrator     PUT    /peer-sites/{site}/witness                               one
            administrator     DELETE /peer-sites/{site}/witness                               one
            open              GET    /site-link
            open              GET    /site-grants
            viewer            GET    /receivers
            viewer            GET    /receivers/{receiver}
            administrator     PUT    /receivers/{receiver}                                    one
            administrator     DELETE /receivers/{receiver}                                    one
            administrator     POST   /receivers/{receiver}/actions/test                       one

            viewer            GET    /clusters                                       cluster
            viewer            GET    /default-cluster                                cluster
            administrator     POST   /clusters                                                two-if
            viewer            GET    /clusters/{cluster}                             cluster
            administrator     PATCH  /clusters/{cluster}                             cluster  two-if
            administrator     DELETE /clusters/{cluster}                                      two
            viewer            GET    /clusters/{cluster}/retirement
            administrator     POST   /clusters/{cluster}/actions/retire                       two
            administrator     POST   /clusters/{cluster}/actions/release-brake       cluster  two
            viewer            GET    /clusters/{cluster}/cpu                         cluster
            administrator     POST   /clusters/{cluster}/actions/raise-cpu           cluster  one
            viewer            GET    /clusters/{cluster}/shutdown                    cluster
            administrator     POST   /clusters/{cluster}/actions/shutdown            cluster  one
            administrator     POST   /clusters/{cluster}/actions/start               cluster  one
            administrator     POST   /clusters/{cluster}/actions/adopt               cluster  two-if
            viewer            GET    /clusters/{cluster}/policy                      cluster
            administrator     PUT    /clusters/{cluster}/policy                      cluster  one
            administrator     PATCH  /clusters/{cluster}/policy                      cluster  one
            viewer            POST   /clusters/{cluster}/policy/preview              cluster  one
            viewer            POST   /clusters/{cluster}/what-if/preview                      one
            operator          POST   /clusters/{cluster}/host-work/preview           cluster  one
            viewer            GET    /clusters/{cluster}/forecast                    cluster
            viewer            GET    /clusters/{cluster}/selftest                    cluster
            administrator     POST   /clusters/{cluster}/selftest                             one
            administrator     PATCH  /clusters/{cluster}/selftest                             one
            viewer            GET    /clusters/{cluster}/drills                      cluster
            administrator     POST   /clusters/{cluster}/drills                               one
            administrator     POST   /clusters/{cluster}/drills/preview                       one
            administrator     POST   /clusters/{cluster}/drill-schedules                      one
            administrator     DELETE /clusters/{cluster}/drill-schedules/{schedule}           one
            viewer            GET    /clusters/{cluster}/balance                     cluster
            operator          POST   /clusters/{cluster}/actions/balance             cluster  one
            viewer            GET    /clusters/{cluster}/rules                       cluster
            viewer            GET    /clusters/{cluster}/rules/{rule}                cluster
            operator          PUT    /clusters/{cluster}/rules/{rule}                cluster  one
            operator          DELETE /clusters/{cluster}/rules/{rule}                cluster  one

            viewer            GET    /clusters/{cluster}/services                    cluster
            viewer            GET    /clusters/{cluster}/services/{service}          cluster
            administrator     PUT    /clusters/{cluster}/services/{service}                   one
            administrator     DELETE /clusters/{cluster}/services/{service}                   one
            viewer            GET    /clusters/{cluster}/switches                    cluster
            viewer            GET    /clusters/{cluster}/switches/{switch}           cluster
            administrator     PUT    /clusters/{cluster}/switches/{switch}           cluster  one
            administrator     DELETE /clusters/{cluster}/switches/{switch}           cluster  one
            viewer            GET    /clusters/{cluster}/host-networks               cluster
            administrator     PUT    /clusters/{cluster}/host-networks               cluster  one
            viewer            GET    /hosts                                          cluster
            administrator     POST   /hosts                                                   one
            viewer            GET    /hosts/{host}                                   cluster
            viewer            GET    /hosts/{host}/performance                       cluster
            administrator     PATCH  /hosts/{host}                                            two-if
            administrator     DELETE /hosts/{host}                                   cluster  two
            administrator     POST   /hosts/{host}/enrolment                                  one
            administrator     POST   /hosts/{host}/actions/replace                            one
            operator          POST   /hosts/{host}/actions/maintenance               cluster  one
            operator          POST   /hosts/{host}/actions/shutdown                  cluster  one
            operator          POST   /hosts/{host}/actions/lift-hold                 cluster  one
            administrator     POST   /hosts/{host}/actions/change-cluster                     one
            operator          POST   /hosts/{host}/actions/power-on                  cluster  one
            administrator     POST   /hosts/{host}/actions/label-devices             cluster  one
            viewer            GET    /devices                                        cluster
            viewer            GET    /device-labels                                  group
            viewer            GET    /hosts/{host}/qualify                           cluster
            administrator     POST   /hosts/{host}/qualify                                    one
            administrator     POST   /hosts/{host}/confirm-isolation                 cluster  two

            viewer            GET    /datastores                                     cluster
            administrator     POST   /datastores                                              one
            administrator     POST   /datastore-imports                                       two
            viewer            GET    /datastores/{datastore}                         cluster
            administrator     PATCH  /datastores/{datastore}                         cluster  two-if
            administrator     POST   /datastores/{datastore}/actions/forget          cluster  two-if
            viewer            GET    /datastores/{datastore}/evacuation              cluster
            administrator     POST   /datastores/{datastore}/actions/evacuate        cluster  two-if
            administrator     DELETE /datastores/{datastore}                         cluster  two

            viewer            GET    /volumes                                        folder
            operator          POST   /volumes                                        cluster  two-if
            operator          POST   /volumes/{volume}/actions/move                  cluster  two-if
            operator          POST   /volumes/{volume}/actions/delete-snapshots      cluster  two
            administrator     POST   /volumes/{volume}/actions/change-cluster                 one
            viewer            GET    /volumes/{volume}                               folder
            operator          GET    /volumes/{volume}/content                       cluster
            operator          PUT    /volumes/{volume}/content                       cluster  one
            operator          POST   /volumes/{volume}/actions/resume-upload        cluster  one
            operator          GET    /vms/{vm}/ova                                  cluster
            operator          GET    /vms/{vm}/ova/content                          cluster  two-if
            operator          POST   /vms/{vm}/disk-exports                                  one
            operator          POST   /vms/{vm}/disk-exports/{checkpoint}/actions/close  one
            operator          PATCH  /volumes/{volume}                               cluster  one
            operator          DELETE /volumes/{volume}                               cluster  two-if
            operator          POST   /volumes/{volume}/actions/resize                folder   one

            administrator     POST   /vsphere/vms/preview                                     one
            administrator     POST   /vsphere/rules/preview                                   one
            administrator     GET    /imports
            administrator     POST   /imports                                                 one
            administrator     POST   /imports/uploaded                                        one
            operator          POST   /imports/files/preview                          cluster  one
            administrator     POST   /imports/drivers/preview                                 one
            administrator     GET    /imports/{import}
            administrator     POST   /imports/{import}/actions/cancel                         one
            administrator     POST   /imports/{import}/actions/resume                        one
            administrator     GET    /waves
            administrator     GET    /waves/{wave}
            administrator     PUT    /waves/{wave}                                           one
            administrator     DELETE /waves/{wave}                                           one
            administrator     POST   /waves/{wave}/preview                                   one
            administrator     POST   /waves/{wave}/actions/test                              one
            administrator     POST   /waves/{wave}/actions/end-test                          one
            administrator     POST   /waves/{wave}/actions/cut-over                          one
            administrator     POST   /waves/{wave}/actions/cancel                            one
            viewer            GET    /search                                         group
            viewer            GET    /folders                                        group
            operator          POST   /folders                                        folder   one
            viewer            GET    /folders/{folder}                               folder
            operator          PATCH  /folders/{folder}                               folder   one
            operator          DELETE /folders/{folder}                               folder   one
            viewer            GET    /operating-systems                              group
            viewer            GET    /vms                                            group
            viewer            GET    /start-order                                    group
            viewer            GET    /report                                         group
            operator          POST   /vms                                            folder   one
            operator          POST   /vms/preview                                    folder   one
            viewer            GET    /vms/{vm}                                       group
            viewer            GET    /vms/{vm}/performance                           group
            operator          PATCH  /vms/{vm}                                       folder   one
            operator          DELETE /vms/{vm}                                       folder   two
            operator          POST   /vms/{vm}/actions/start                         group    one
            operator          POST   /vms/{vm}/actions/stop                          group    one
            operator          POST   /vms/{vm}/actions/restart                       group    one
            operator          POST   /vms/{vm}/actions/move                          cluster  one
            administrator     POST   /vms/{vm}/actions/change-cluster                         two-if
            viewer            GET    /vms/{vm}/cluster-change
            operator          POST   /vms/{vm}/actions/disc                          folder   one
            operator          POST   /vms/{vm}/actions/reset                         group    one
            viewer            GET    /vms/{vm}/fence                                 group
            fencer            POST   /vms/{vm}/actions/fence                         group    one
            fencer            POST   /vms/{vm}/actions/release                       group    one
            operator          POST   /vms/{vm}/actions/accept                        group    two
            viewer            GET    /vms/{vm}/operations                            group
            operator          GET    /vms/{vm}/deletion                              folder
            viewer            GET    /vms/{vm}/start-targets                         cluster
            viewer            GET    /vms/{vm}/move-targets                          cluster
            viewer            GET    /vms/{vm}/customization                         group
            operator          DELETE /vms/{vm}/customization                         folder   one
            viewer            GET    /vms/{vm}/guest                                 group
            rescuer           POST   /vms/{vm}/guest/processes                       group    one
            rescuer           GET    /vms/{vm}/guest/processes/{process}             group
            rescuer           GET    /vms/{vm}/guest/content                         group
            rescuer           PUT    /vms/{vm}/guest/content                         group    one
            rescuer           PUT    /vms/{vm}/guest/password                        group    one
            operator          POST   /vms/{vm}/disks/{disk}/actions/lend             cluster  one
            operator          POST   /vms/{vm}/disks                                 folder   one
            operator          DELETE /vms/{vm}/disks/{disk}                          cluster  one
            operator          POST   /vms/{vm}/nics                                  folder   one
            operator          PATCH  /vms/{vm}/nics/{mac}                            folder   one
            operator          DELETE /vms/{vm}/nics/{mac}                            folder   one
            operator          POST   /vms/{vm}/screen                                group    one
            operator          POST   /vms/{vm}/console                               group    one
            viewer            GET    /snapshots                                      group
            viewer            GET    /vms/{vm}/snapshots                             group
            operator          POST   /vms/{vm}/actions/suspend                       group    one
            operator          POST   /vms/{vm}/actions/discard-memory                group    two
            viewer            GET    /vms/{vm}/snapshot-plan                         group
            operator          PUT    /vms/{vm}/snapshot-plan                         group    two-if
            operator          DELETE /vms/{vm}/snapshot-plan                         group    one
            operator          POST   /vms/{vm}/snapshots                             group    one
            operator          PATCH  /vms/{vm}/snapshots/{snapshot}                  group    one
            operator          DELETE /vms/{vm}/snapshots/{snapshot}                  group    two-if
            operator          POST   /vms/{vm}/snapshots/{snapshot}/actions/revert   group    two
            operator          POST   /vms/{vm}/snapshots/{snapshot}/actions/give-up-revert group    two
            viewer            GET    /vms/{vm}/policy                                cluster
            operator          PUT    /vms/{vm}/policy                                cluster  one
            operator          PATCH  /vms/{vm}/policy                                cluster  one
            operator          DELETE /vms/{vm}/policy                                cluster  one
            viewer            POST   /vms/{vm}/policy/preview                        cluster  one

            viewer            GET    /management
            administrator     GET    /management/ha
            administrator     POST   /management/ha                                           one
            administrator     POST   /management/ha/disable                                   two-if
            administrator     POST   /management/ha/upgrade                                   one
            administrator     POST   /management/nodes                                        one
            administrator     DELETE /management/nodes/{name}                                 one
            administrator     POST   /management/spares                                       one
            administrator     DELETE /management/spares/{name}                                one
            administrator     PATCH  /management/healing                                      one
            viewer            GET    /management/arbiter
            administrator     POST   /management/arbiter                                      one
            administrator     POST   /management/arbiter/disable                              one
            administrator     POST   /management/switch-over                                  one
            """;

    private static final String OPEN = "open";
    private static final Row UNLISTED = new Row(Role.ADMINISTRATOR.word(), Scope.GLOBAL, Eyes.UNCLASSIFIED);
    private static final Map<String, Row> ROWS = read();

    private Permissions() {}

    /** How many people an operation takes where the setting {@code four-eyes} is on. */
    public enum Eyes {
        /** It destroys no data and weakens no proof. */
        ONE,
        /** It does. */
        TWO,
        /** That depends on the request, and {@code rest.Stakes} decides. */
        TWO_IF,
        /** The table does not say. A test fails, and it takes two. */
        UNCLASSIFIED
    }

    private record Row(String role, Scope scope, Eyes eyes) {}

    private static Map<String, Row> read() {
        Map<String, Row> rows = new HashMap<>();
        TABLE.lines().filter(line -> !line.isBlank()).forEach(line -> {
            String[] columns = line.strip().split(" +");
            Scope scope = Scope.GLOBAL;
            Eyes eyes = columns[1].equals("GET") ? Eyes.ONE : Eyes.UNCLASSIFIED;
            for (int at = 3; at < columns.length; at++) {
                switch (columns[at]) {
                    case "one" -> eyes = Eyes.ONE;
                    case "two" -> eyes = Eyes.TWO;
                    case "two-if" -> eyes = Eyes.TWO_IF;
                    default -> scope = Scope.valueOf(columns[at].toUpperCase(Locale.ROOT));
                }
            }
            rows.put(columns[1] + " " + columns[2], new Row(columns[0], scope, eyes));
        });
        return Map.copyOf(rows);
    }

    /** How many people it takes. */
    public static Eyes eyes(String operation) {
        return ROWS.getOrDefault(operation, UNLISTED).eyes();
    }

    /**
     * The role that an operation needs; empty: none, not even a session. One that the table lacks needs an
     * administrator.
     *
     * @param operation method and path, such as {@code GET /hosts/{host}}
     */
    public static Optional<Role> of(String operation) {
        String word = ROWS.getOrDefault(operation, UNLISTED).role();
        return word.equals(OPEN) ? Optional.empty() : Optional.of(Role.of(word).orElseThrow());
    }

    /** The narrowest scope on which that role is enough. */
    public static Scope scope(String operation) {
        return ROWS.getOrDefault(operation, UNLISTED).scope();
    }

    /** The operations in the table. */
    public static Set<String> operations() {
        return ROWS.keySet();
    }
}
