export interface Destination { longitude: number, latitude: number }

const { PI, sin, cos, sqrt, abs } = Math
const waves = (at: number, ...each: [height: number, length: number][]) =>
  each.reduce((sum, [height, length]) => sum + height * sin(at * PI / length), 0) * 2 / 3

/** CGCS2000 to GCJ-02, as `Coordinates.ToGcj02` does on the server; the phone needs it without a network. */
export function toGcj02({ longitude, latitude }: Destination): Destination {
  const [x, y, radius, eccentricity] = [longitude - 105, latitude - 35, 6378245, 0.006693421622965943]
  const sharedTerm = 0.1 * x * y + waves(x, [20, 1 / 6], [20, 1 / 2])
  const north = -100 + 2 * x + 3 * y + 0.2 * y * y + 0.2 * sqrt(abs(x)) + sharedTerm + waves(y, [20, 1], [40, 3], [160, 12], [320, 30])
  const east = 300 + x + 2 * y + 0.1 * x * x + 0.1 * sqrt(abs(x)) + sharedTerm + waves(x, [20, 1], [40, 3], [150, 12], [300, 30])
  const radians = latitude / 180 * PI
  const root = sqrt(1 - eccentricity * sin(radians) ** 2)
  return {
    longitude: longitude + east * 180 / (radius / root * cos(radians) * PI),
    latitude: latitude + north * 180 / (radius * (1 - eccentricity) / root ** 3 * PI),
  }
}

/** A link for each map program of a phone. `geo:` is not among them: it cannot name its coordinate system, and programs read it differently. */
export function directions(place: Destination, name: string, agent = navigator.userAgent) {
  const shifted = toGcj02(place)
  const [east, north] = [shifted.longitude.toFixed(6), shifted.latitude.toFixed(6)]
  // These characters separate the fields within one parameter, so they are removed from the name.
  const encodedName = encodeURIComponent(name.replace(/[|,:]/g, ' '))
  // An iPad calls itself a Macintosh.
  const isApple = /iPhone|iPad|Macintosh/.test(agent)
  const [amap, system] = isApple ? ['iosamap://path', 'ios'] : ['amapuri://route/plan/', 'andr']
  return [
    { program: '高德地图', link: `${amap}?sourceApplication=qingjian&dlat=${north}&dlon=${east}&dname=${encodedName}&dev=0&t=0` },
    { program: '百度地图',
      link: `baidumap://map/direction?destination=name:${encodedName}%7Clatlng:${north},${east}&coord_type=gcj02&mode=driving&src=${system}.qingjian.field` },
    ...isApple ? [{ program: '苹果地图', link: `maps://?daddr=${north},${east}&dirflg=d` }] : [],
    { program: '高德网页版', link: `https://uri.amap.com/navigation?to=${east},${north},${encodedName}&mode=car&coordinate=gaode&src=qingjian` },
  ]
}
