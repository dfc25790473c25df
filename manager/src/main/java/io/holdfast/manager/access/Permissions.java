package io.holdfast.manager.access;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The one table of which operation needs which role. A test fails for an operation that isn't in it. */
public final class Permissions {
    /**
     * {@code open}: without signing in. The last column is the narrowest {@link Scope} on which the role is enough;
     * without it the role must be global. A route with a scope must find everything by {@code rest.Directory}, and a
     * list with the scope {@code group} must filter its items.
     */
    private static final String TABLE = """
            open              GET    /status
            open              POST   /session
            open              GET    /session/openid
            open              POST   /session/openid
            viewer            GET    /session                                        group
            viewer            DELETE /session                                        group
            viewer            PUT    /session/password                               group
            viewer            POST   /session/second-factor                          group
            viewer            PUT    /session/second-factor                          group
            open              GET    /session/challenge
            viewer            GET    /session/passkeys                               group
            viewer            POST   /session/passkeys                               group
            viewer            DELETE /session/passkeys/{passkey}                     group
            security-officer  DELETE /accounts/{account}/second-factor
            viewer            GET    /certificate
            security-officer  PUT    /certificate
            security-officer  DELETE /certificate
            viewer            GET    /authority
            security-officer  POST   /authority/change
            security-officer  GET    /accounts
            security-officer  POST   /accounts
            security-officer  GET    /accounts/{account}
            security-officer  PATCH  /accounts/{account}
            security-officer  DELETE /accounts/{account}
            security-officer  POST   /accounts/{account}/link
            security-officer  GET    /directory
            security-officer  PUT    /directory
            security-officer  DELETE /directory
            security-officer  POST   /directory/actions/find
            security-officer  GET    /openid
            security-officer  PUT    /openid
            security-officer  DELETE /openid
            security-officer  GET    /tokens
            security-officer  POST   /tokens
            security-officer  DELETE /tokens/{token}
            auditor           GET    /audit
            auditor           GET    /audit/verification
            auditor           GET    /audit/settings
            auditor           PATCH  /audit/settings

            viewer            GET    /openapi.yaml                                   group
            viewer            GET    /metrics
            administrator     GET    /support-bundle/content
            viewer            GET    /events/stream                                  group
            viewer            GET    /events                                         group
            viewer            GET    /alarms                                         group
            viewer            GET    /readiness                                      cluster
            viewer            GET    /failovers                                      cluster
            viewer            GET    /failovers/{failover}                           cluster
            viewer            GET    /clusters/{cluster}/availability                cluster

            viewer            GET    /backup-repositories
            administrator     PUT    /backup-repositories/{repository}
            administrator     DELETE /backup-repositories/{repository}
            administrator     POST   /backup-repositories/{repository}/actions/prune
            viewer            GET    /backup-repositories/{repository}/backups
            operator          POST   /backup-repositories/{repository}/backups/{backup}/actions/restore
            operator          POST   /backup-repositories/{repository}/backups/{backup}/actions/test
            administrator     POST   /backup-repositories/{repository}/backups/{backup}/actions/delete
            operator          POST   /vms/{vm}/backups
            viewer            GET    /backup-jobs
            viewer            GET    /backup-jobs/{job}
            operator          DELETE /backup-jobs/{job}
            viewer            GET    /backup-policies
            administrator     PUT    /backup-policies/{policy}
            administrator     DELETE /backup-policies/{policy}
            viewer            GET    /backup-status
            administrator     POST   /backup-signing-key
            operator          POST   /backup-repositories/{repository}/backups/{backup}/disks/{disk}/actions/open
            operator          GET    /backup-repositories/{repository}/backups/{backup}/disks/{disk}/files
            operator          GET    /backup-repositories/{repository}/backups/{backup}/disks/{disk}/content
            viewer            GET    /backup-repositories/{repository}/site-backups
            operator          POST   /backup-repositories/{repository}/site-backups
            administrator     GET    /backup-repositories/{repository}/site-backups/{backup}/content
            administrator     POST   /backup-repositories/{repository}/site-backups/{backup}/actions/import
            viewer            GET    /recovery-plans
            administrator     PUT    /recovery-plans/{plan}
            administrator     DELETE /recovery-plans/{plan}
            operator          POST   /recovery-plans/{plan}/actions/drill
            administrator     POST   /recovery-plans/{plan}/actions/recover

            viewer            GET    /receivers
            viewer            GET    /receivers/{receiver}
            administrator     PUT    /receivers/{receiver}
            administrator     DELETE /receivers/{receiver}
            administrator     POST   /receivers/{receiver}/actions/test

            viewer            GET    /clusters                                       cluster
            administrator     POST   /clusters
            viewer            GET    /clusters/{cluster}                             cluster
            administrator     PATCH  /clusters/{cluster}                             cluster
            administrator     POST   /clusters/{cluster}/actions/release-brake       cluster
            viewer            GET    /clusters/{cluster}/shutdown                    cluster
            administrator     POST   /clusters/{cluster}/actions/shutdown            cluster
            administrator     POST   /clusters/{cluster}/actions/start               cluster
            administrator     POST   /clusters/{cluster}/actions/adopt               cluster
            viewer            GET    /clusters/{cluster}/policy                      cluster
            administrator     PUT    /clusters/{cluster}/policy                      cluster
            administrator     PATCH  /clusters/{cluster}/policy                      cluster
            viewer            POST   /clusters/{cluster}/policy/preview              cluster
            viewer            POST   /clusters/{cluster}/what-if/preview
            viewer            GET    /clusters/{cluster}/forecast                    cluster
            viewer            GET    /clusters/{cluster}/drills                      cluster
            administrator     POST   /clusters/{cluster}/drills
            administrator     POST   /clusters/{cluster}/drills/preview
            administrator     POST   /clusters/{cluster}/drill-schedules
            administrator     DELETE /clusters/{cluster}/drill-schedules/{schedule}
            viewer            GET    /clusters/{cluster}/balance                     cluster
            operator          POST   /clusters/{cluster}/actions/balance             cluster
            viewer            GET    /clusters/{cluster}/rules                       cluster
            viewer            GET    /clusters/{cluster}/rules/{rule}                cluster
            operator          PUT    /clusters/{cluster}/rules/{rule}                cluster
            operator          DELETE /clusters/{cluster}/rules/{rule}                cluster

            viewer            GET    /clusters/{cluster}/switches                    cluster
            viewer            GET    /clusters/{cluster}/switches/{switch}           cluster
            administrator     PUT    /clusters/{cluster}/switches/{switch}           cluster
            administrator     DELETE /clusters/{cluster}/switches/{switch}           cluster
            viewer            GET    /hosts                                          cluster
            administrator     POST   /hosts
            viewer            GET    /hosts/{host}                                   cluster
            viewer            GET    /hosts/{host}/performance                       cluster
            administrator     PATCH  /hosts/{host}
            administrator     DELETE /hosts/{host}                                   cluster
            administrator     POST   /hosts/{host}/enrolment
            administrator     POST   /hosts/{host}/actions/replace
            operator          POST   /hosts/{host}/actions/maintenance               cluster
            operator          POST   /hosts/{host}/actions/shutdown                  cluster
            operator          POST   /hosts/{host}/actions/lift-hold                 cluster
            administrator     POST   /hosts/{host}/confirm-isolation                 cluster

            viewer            GET    /datastores                                     cluster
            administrator     POST   /datastores
            viewer            GET    /datastores/{datastore}                         cluster
            administrator     PATCH  /datastores/{datastore}                         cluster
            administrator     DELETE /datastores/{datastore}                         cluster

            viewer            GET    /volumes                                        cluster
            operator          POST   /volumes                                        cluster
            viewer            GET    /volumes/{volume}                               cluster
            operator          GET    /volumes/{volume}/content                       cluster
            operator          PUT    /volumes/{volume}/content                       cluster
            operator          DELETE /volumes/{volume}                               cluster
            operator          POST   /volumes/{volume}/actions/resize                cluster

            administrator     POST   /vsphere/vms/preview
            administrator     POST   /vsphere/rules/preview
            administrator     GET    /imports
            administrator     POST   /imports
            administrator     POST   /imports/uploaded
            administrator     POST   /imports/drivers/preview
            administrator     GET    /imports/{import}
            administrator     POST   /imports/{import}/actions/cancel
            viewer            GET    /operating-systems                              group
            viewer            GET    /vms                                            group
            operator          POST   /vms                                            cluster
            viewer            GET    /vms/{vm}                                       group
            viewer            GET    /vms/{vm}/performance                           group
            operator          PATCH  /vms/{vm}                                       cluster
            operator          DELETE /vms/{vm}                                       cluster
            operator          POST   /vms/{vm}/actions/start                         group
            operator          POST   /vms/{vm}/actions/stop                          group
            operator          POST   /vms/{vm}/actions/move                          cluster
            operator          POST   /vms/{vm}/actions/disc                          cluster
            operator          POST   /vms/{vm}/actions/reset                         group
            viewer            GET    /vms/{vm}/guest                                 group
            operator          POST   /vms/{vm}/disks                                 cluster
            operator          DELETE /vms/{vm}/disks/{disk}                          cluster
            operator          POST   /vms/{vm}/nics                                  cluster
            operator          DELETE /vms/{vm}/nics/{mac}                            cluster
            operator          POST   /vms/{vm}/screen                                group
            operator          POST   /vms/{vm}/console                               group
            viewer            GET    /vms/{vm}/snapshots                             group
            viewer            GET    /vms/{vm}/snapshot-plan                         group
            operator          PUT    /vms/{vm}/snapshot-plan                         group
            operator          DELETE /vms/{vm}/snapshot-plan                         group
            operator          POST   /vms/{vm}/snapshots                             group
            operator          DELETE /vms/{vm}/snapshots/{snapshot}                  group
            operator          POST   /vms/{vm}/snapshots/{snapshot}/actions/revert   group
            viewer            GET    /vms/{vm}/policy                                cluster
            operator          PUT    /vms/{vm}/policy                                cluster
            operator          PATCH  /vms/{vm}/policy                                cluster
            operator          DELETE /vms/{vm}/policy                                cluster
            viewer            POST   /vms/{vm}/policy/preview                        cluster

            viewer            GET    /management
            administrator     GET    /management/ha
            administrator     POST   /management/ha
            administrator     POST   /management/ha/disable
            administrator     POST   /management/ha/upgrade
            administrator     POST   /management/nodes
            administrator     DELETE /management/nodes/{name}
            administrator     POST   /management/spares
            administrator     DELETE /management/spares/{name}
            administrator     PATCH  /management/healing
            viewer            GET    /management/arbiter
            administrator     POST   /management/arbiter
            administrator     POST   /management/arbiter/disable
            administrator     POST   /management/switch-over
            """;

    private static final String OPEN = "open";
    private static final Row UNLISTED = new Row(Role.ADMINISTRATOR.word(), Scope.GLOBAL);
    private static final Map<String, Row> ROWS = read();

    private Permissions() {}

    private record Row(String role, Scope scope) {}

    private static Map<String, Row> read() {
        Map<String, Row> rows = new HashMap<>();
        TABLE.lines().filter(line -> !line.isBlank()).forEach(line -> {
            String[] columns = line.strip().split(" +");
            Scope scope = columns.length > 3 ? Scope.valueOf(columns[3].toUpperCase(Locale.ROOT)) : Scope.GLOBAL;
            rows.put(columns[1] + " " + columns[2], new Row(columns[0], scope));
        });
        return Map.copyOf(rows);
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
