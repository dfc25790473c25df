package io.holdfast.lab.sites;

/** The lab that some cases of {@link SitesBench} share. */
interface SitesLab extends AutoCloseable {
    /**
     * Plays one trial of that case. It first mends what the trial before has left.
     *
     * @throws LabException for a fault that the figures do not count
     */
    void trial(String name, SitesFigures figures);

    @Override
    void close();
}
