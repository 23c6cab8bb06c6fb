/**
 * The commit of each release by its version, the oldest first. Three releases had the version 0.1.0, so their names end
 * in their short hashes. Every test that compares today's code with a release takes it from here.
 */
export const releases = {
  "0.1.0-79de08a": "79de08ad8df822cd58ade6a2d3452d84510a21cd",
  "0.1.0-6bd1388": "6bd138828269c3d9c02c536a2f36d83f330f8c08",
  "0.1.0-e04b141": "e04b141de60ccf11855b652209d2950ea8c65cb9",
  "0.2.0": "02314f0ae1ee6782d59edd25ac0db7d9cfa32fb3",
  "0.3.0": "a677b47d85dfc37e465d2896be4b6f3bb002bc94",
  "0.4.0": "d1c208791ff1e5bcb24d8ee628f03cf077f2547d",
  "0.5.0": "21ff007181958073b57e257c233c3f7574b28fae",
  "0.6.0": "289a32677ddb609d6c7f18296474c8d615844436",
} as const;

export type Release = keyof typeof releases;

export const allReleases: readonly Release[] = Object.keys(releases) as Release[];

export const latestRelease: Release = allReleases.at(-1)!;

/** The gate sets INTERREGNUM_RELEASES=latest. The full run compares with all releases. */
export const comparedReleases: readonly Release[] =
  process.env["INTERREGNUM_RELEASES"] === "latest" ? [latestRelease] : allReleases;

/** A release and all later ones, as far as this run compares with them. */
export function listReleasesFrom(release: Release): readonly Release[] {
  return allReleases.slice(allReleases.indexOf(release)).filter((each) => comparedReleases.includes(each));
}
