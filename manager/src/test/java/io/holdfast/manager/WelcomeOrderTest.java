package io.holdfast.manager;

import static io.holdfast.manager.OnTheClock.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A host lives by the Welcome that it has heard last. */
class WelcomeOrderTest extends InventoryRig {
    @Test
    void hostsAreToldThatTheyNeedNotReadEverySlot() {
        assertThat(Objects.requireNonNull(cluster.host("host1").welcome).getWitnessesSuffice())
                .isTrue();
    }

    @Test
    void aSlowWorkersWelcomeTakesNoNewDatastoreFromTheHosts() {
        AtomicBoolean held = new AtomicBoolean();
        CompletableFuture<Boolean> added = new CompletableFuture<>();
        agents.advance(Duration.ofSeconds(1));
        agents.beforeSending = () -> {
            if (Thread.currentThread().getName().contains("arbiter")) {
                held.set(true);
                // The request may rightly wait for this worker.
                added.completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
            }
        };
        restart();
        await().until(() ->
                held.get() && root.get("/status").body().at("/hosts/connected").asInt() == 2);

        done(root, "POST", "/datastores", "{'name': 'new', 'sharedPath': {'path': '/srv/new'}}");
        added.complete(true);
        agents.advance(Duration.ofSeconds(2));

        done(root, "POST", "/vms", """
                {'name': 'web', 'cpuCores': 1, 'memoryBytes': 67108864,
                 'disks': [{'datastore': 'new', 'volume': 'web.img', 'sizeBytes': 1048576}]}""");
    }
}
