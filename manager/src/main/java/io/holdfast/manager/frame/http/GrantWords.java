package io.holdfast.manager.frame.http;

import io.holdfast.core.State;
import io.holdfast.manager.frame.engine.Clusters;
import io.holdfast.manager.frame.folders.Folders;
import io.holdfast.manager.frame.problem.AccessProblem;
import io.holdfast.manager.frame.problem.ProblemException;
import io.holdfast.manager.frame.problem.ProblemText;
import io.holdfast.manager.frame.store.Ledger;
import io.holdfast.manager.security.access.Grant;
import io.holdfast.manager.security.access.Role;
import io.holdfast.manager.security.access.Scope;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Roles as people write them: {@code operator}, {@code operator@CLUSTER}, {@code operator@CLUSTER/TAG} or
 * {@code operator@CLUSTER:/FOLDER}.
 */
public final class GrantWords {
    /** The tag has no equals sign: the command line writes ROLE=GROUP. */
    private static final Pattern SCOPED =
            Pattern.compile("([a-z-]+)@([^/]+)(?:/([\\p{L}\\p{N}][\\p{L}\\p{N}._:-]{0,62}))?");

    private static final Pattern ON_FOLDER = Pattern.compile("([a-z-]+)@([^/]+):/(.+)");

    private final Clusters clusters;
    private final Folders folders;
    private final UnseenNames unseenNames;

    public GrantWords(Clusters clusters, Folders folders, Ledger ledger) {
        this.folders = folders;
        this.clusters = clusters;
        unseenNames = new UnseenNames(clusters, ledger);
    }

    /** The grant of this word, or a problem that names this field. */
    public Grant read(String field, String word) {
        if (!word.contains("@")) {
            return Grant.global(role(field, word));
        }
        boolean onFolder = ON_FOLDER.matcher(word).matches();
        Matcher parts = (onFolder ? ON_FOLDER : SCOPED).matcher(word);
        if (!parts.matches()) {
            throw ProblemException.about(field, AccessProblem.ROLE_SCOPE, word);
        }
        Role role = role(field, parts.group(1));
        State state = new Directory(clusters).cluster(field, parts.group(2)).state();
        String within = Objects.requireNonNullElse(parts.group(3), "");
        Grant grant = new Grant(
                role,
                state.cluster().id().value(),
                onFolder ? "" : within,
                onFolder ? Directory.folderIn(state, field, within).id() : "");
        if (!grant.spans(grant.role().narrowest())) {
            throw ProblemException.about(field, AccessProblem.ROLE_SCOPE, word);
        }
        return grant;
    }

    private static Role role(String field, String word) {
        String known = Arrays.stream(Role.values()).map(Role::word).collect(Collectors.joining(", "));
        return Role.of(word)
                .orElseThrow(() -> ProblemException.about(field, ProblemText.FIELD_VALUE, field, word, known));
    }

    /** With the present name of its cluster; with the id where a standby has not read the cluster yet. */
    public String word(Grant grant) {
        if (grant.scope() == Scope.GLOBAL) {
            return grant.role().word();
        }
        String cluster = clusters.states().stream()
                .filter(state -> state.cluster().id().value().equals(grant.cluster()))
                .map(state -> state.cluster().name())
                .findFirst()
                .orElse(grant.cluster());
        if (grant.scope() == Scope.FOLDER) {
            return grant.role().word() + "@" + cluster + ":" + folders.known().path(grant.folder());
        }
        return grant.role().word() + "@" + cluster + (grant.tag().isEmpty() ? "" : "/" + grant.tag());
    }

    UnseenNames unseenNames() {
        return unseenNames;
    }

    Folders folders() {
        return folders;
    }

    /** The same inventory, for the names in the audit. */
    public AuditNames auditNames() {
        return new AuditNames(clusters, folders);
    }

    public List<String> words(List<Grant> roles) {
        return roles.stream().map(this::word).toList();
    }

    /** Whether only VMs that these rights do not see have this name. */
    boolean isForeignVm(Rights rights, String name) {
        List<Boolean> seen = clusters.states().stream()
                .flatMap(state -> state.vms().values().stream()
                        .filter(vm -> vm.name().equals(name))
                        .map(vm -> rights.sees(state, vm)))
                .toList();
        return !seen.isEmpty() && !seen.contains(true);
    }
}
