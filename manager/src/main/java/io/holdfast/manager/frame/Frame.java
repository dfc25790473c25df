package io.holdfast.manager.frame;

import io.holdfast.manager.engine.Clusters;
import io.holdfast.manager.folders.Folders;
import io.holdfast.manager.http.Directory;
import io.holdfast.manager.http.Doorkeeper;
import io.holdfast.manager.http.Route;
import io.holdfast.manager.http.Writes;
import io.holdfast.manager.keys.DataKeys;
import io.holdfast.manager.leadership.LeadershipView;
import io.holdfast.manager.link.AgentLink;
import io.holdfast.manager.link.FormerRuns;
import io.holdfast.manager.link.HostCalls;
import io.holdfast.manager.link.HostSessions;
import io.holdfast.manager.power.PowerControl;
import io.holdfast.manager.store.Ledger;
import io.holdfast.manager.store.SecretBox;
import io.holdfast.manager.tasks.Tasks;
import io.holdfast.manager.view.EventHub;
import io.holdfast.manager.view.RestViews;
import io.holdfast.manager.work.Alarms;
import io.holdfast.manager.work.Workers;
import java.util.List;

/**
 * What every feature is built on. A feature has one class that takes this, starts its workers, and adds its alarms and
 * its routes.
 *
 * @param calls has a host do something, and waits
 * @param sessions streams from and to a host
 * @param box seals secrets
 * @param keys of encrypted volumes
 * @param routes of all features; read once, when the web server starts
 */
public record Frame(
        Clusters clusters,
        Ledger ledger,
        LeadershipView leadership,
        SecretBox box,
        DataKeys keys,
        AgentLink link,
        HostCalls calls,
        HostSessions sessions,
        FormerRuns formerRuns,
        PowerControl power,
        Workers workers,
        Alarms alarms,
        Tasks tasks,
        Folders folders,
        EventHub hub,
        RestViews views,
        Directory directory,
        Writes writes,
        Doorkeeper doorkeeper,
        List<Route> routes) {
    public void serve(List<Route> more) {
        routes.addAll(more);
    }

    public long wallMillis() {
        return workers.wallMillis();
    }
}
