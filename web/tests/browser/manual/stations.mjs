// The Chinese manual, the tour and the pictures, as stations of demo.walk.mjs: they need its city.
import { sizes } from '../house.mjs'
import { days, followDay } from './days.mjs'
import { pictureReadme } from './pictures.mjs'
import { askForHelp, takeTour } from './tour.mjs'

/** `as(name, look)` gives `look` a window of that account, and answers what it answers. */
export function manualStations(as) {
  const by = (name, look, size) => () => as(name, page => look(page, size)).then(() => [])
  return [
    ...[sizes.office, { width: 390, height: 844 }].flatMap(size => [
      [`the tour, ${size.width} wide`, by('zhidui', takeTour, size)],
      [`帮助 opens the place of the page, ${size.width} wide`, by('zhidui', askForHelp, size)],
    ]),
    ['the pictures of the README', by('zhidui', pictureReadme)],
    ...days.map(file => [`the steps of ${file}`, () => followDay(file, as)]),
  ]
}
