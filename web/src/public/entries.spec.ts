import { expect, it } from 'vitest'
import { isOffered, place } from './entries'

it.each([[true, ['/decisions']], [false, ['/decisions', '/exceedances']]])('with noLoggers %s, the site links to %s', (noLoggers, offered) => {
  place.value = { noLoggers } as typeof place.value
  expect(['/decisions', '/exceedances'].filter(isOffered)).toEqual(offered)
})
