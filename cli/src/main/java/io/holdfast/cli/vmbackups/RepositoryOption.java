package io.holdfast.cli.vmbackups;

import io.holdfast.api.Api;
import io.holdfast.cli.command.Holdfast;
import io.holdfast.cli.command.Session;
import java.util.List;
import picocli.CommandLine.Option;

/** {@code --repository}, which may be left out where there is only one. */
final class RepositoryOption {
    @Option(names = "--repository", paramLabel = "NAME", defaultValue = "", description = "Default: the only one")
    String repository = "";

    String chosen(Holdfast root, Session session) {
        if (!repository.isEmpty()) {
            return repository;
        }
        List<String> names =
                session.api().read("/backup-repositories", Api.ListBackupRepositoriesAnswer::new).items().stream()
                        .map(Api.BackupRepository::name)
                        .toList();
        if (names.size() != 1) {
            throw names.isEmpty()
                    ? root.wrong("repository.noneYet")
                    : root.wrong("repository.which", String.join(", ", names));
        }
        return names.getFirst();
    }
}
