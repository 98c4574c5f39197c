import { shallowReactive } from 'vue'

/** A list at the top of its page. With `saysWaiting`, its heading says what waits for the user. */
export interface OwnHeading { path: string, saysWaiting: boolean }

/** The frame leaves out above these pages what their headings say. */
export const ownHeadings = shallowReactive(new Set<OwnHeading>())

export const ownHeadingAt = (path: string) => [...ownHeadings].find(one => one.path === path)
