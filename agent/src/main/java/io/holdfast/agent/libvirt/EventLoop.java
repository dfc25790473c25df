package io.holdfast.agent.libvirt;

import io.holdfast.agent.system.Foreign;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs libvirt's event loop, on a thread of its own. */
final class EventLoop {
    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);

    private EventLoop() {}

    static void run() {
        try {
            while (true) {
                if ((int) LibVirt.EVENT_RUN.invokeExact() < 0) {
                    LOG.warn("libvirt's event loop: {}", LibVirt.lastError());
                    Thread.sleep(LibVirtConnection.RECONNECT_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Throwable e) {
            throw Foreign.broken(e);
        }
    }
}
