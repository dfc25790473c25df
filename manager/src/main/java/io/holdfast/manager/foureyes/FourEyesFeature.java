package io.holdfast.manager.foureyes;

import io.holdfast.manager.access.FourEyes;
import io.holdfast.manager.access.People;
import io.holdfast.manager.backups.BackupSettingsRoutes;
import io.holdfast.manager.backups.ReplicaPlans;
import io.holdfast.manager.frame.Frame;
import io.holdfast.manager.sites.retention.RetentionSetting;

/** Guards the routes of all other features, so it is added last. */
public final class FourEyesFeature {
    private FourEyesFeature() {}

    public static void add(
            Frame frame,
            People people,
            BackupSettingsRoutes backups,
            ReplicaPlans replicas,
            RetentionSetting retention) {
        FourEyes eyes = new FourEyes(people.accounts(), people.signIn(), frame::wallMillis, frame.alarms()::tell);
        Stakes stakes = new Stakes(frame.directory(), backups, replicas, retention, people.forwarder());
        frame.routes().replaceAll(new SecondPerson(eyes, stakes, frame.writes(), people.secret())::guard);
    }
}
