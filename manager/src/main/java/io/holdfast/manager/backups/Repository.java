package io.holdfast.manager.backups;

import io.holdfast.manager.store.SecretBox;
import io.holdfast.protocol.agent.RepositoryAccess;

/**
 * A restic repository for backups of VMs, as stored.
 *
 * @param location a directory, {@code s3:URL} or {@code rest:URL}
 * @param appendOnly Holdfast deletes nothing there
 */
public record Repository(
        String name,
        String location,
        String sealedPassword,
        String login,
        String sealedLoginSecret,
        boolean appendOnly) {
    RepositoryAccess access(SecretBox box) {
        return RepositoryAccess.newBuilder()
                .setLocation(location)
                .setPassword(box.open(sealedPassword))
                .setLogin(login)
                .setLoginSecret(box.open(sealedLoginSecret))
                .build();
    }
}
