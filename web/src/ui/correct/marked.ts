export interface Run { text: string, differs: boolean }

const LONGEST = 60

/** Splits a text into runs, and marks those that the other text lacks. Long texts are marked from their first difference to their last. */
export function marked(text: string, other: string): Run[] {
  const [ownChars, otherChars] = [Array.from(text), Array.from(other)]
  let [head, tail] = [0, 0]
  const most = Math.min(ownChars.length, otherChars.length)
  while (head < most && ownChars[head] === otherChars[head]) head++
  while (tail < most - head && ownChars[ownChars.length - 1 - tail] === otherChars[otherChars.length - 1 - tail]) tail++
  const middle = otherChars.slice(head, otherChars.length - tail).join('')
  const runs: Run[] = []
  ownChars.forEach((letter, at) => {
    // In the middle of a short text, two consecutive characters that both texts contain are not marked.
    const isShared = ownChars.length <= LONGEST
      && (middle.includes(letter + (ownChars[at + 1] ?? '\n')) || middle.includes((ownChars[at - 1] ?? '\n') + letter))
    const differs = at >= head && at < ownChars.length - tail && !isShared
    const last = runs[runs.length - 1]
    if (last?.differs === differs) last.text += letter
    else runs.push({ text: letter, differs })
  })
  return runs
}
