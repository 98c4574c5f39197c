import { shallowRef } from 'vue'
import type { Router } from 'vue-router'
import type { Answer } from '@/api/served'

export const place = shallowRef<Answer<'/api/public/place'>>()

/** A bureau without loggers does not link to the pages of their data, where an empty list would read as a clean record. */
export const isOffered = (path: string) => !place.value?.noLoggers || !['/sources', '/exceedances', '/cards', '/incineration', '/doubts'].includes(path)

export const entriesOf = (router: Router, site: 'head' | 'more') =>
  router.getRoutes().filter(route => route.meta.site === site && isOffered(route.path)).sort((a, b) => (a.meta.order ?? 0) - (b.meta.order ?? 0))
