package io.holdfast.manager.link;

import io.holdfast.manager.store.SecretBox;
import io.holdfast.protocol.agent.ManagerMessage;
import org.jspecify.annotations.Nullable;

/** The agent link before it listens: the loops need a link, and the link needs the loops. */
public final class LateLink implements AgentLink {
    private final SecretBox box;
    private volatile @Nullable AgentLink link;

    /** @param box opens the passwords that commands carry */
    public LateLink(SecretBox box) {
        this.box = box;
    }

    public void open(AgentLink opened) {
        link = opened;
    }

    @Override
    public boolean send(String hostId, ManagerMessage message) {
        AgentLink opened = link;
        return opened != null && opened.send(hostId, DatastoreSecrets.opened(message, box));
    }

    @Override
    public void drop(String hostId) {
        AgentLink opened = link;
        if (opened != null) {
            opened.drop(hostId);
        }
    }
}
