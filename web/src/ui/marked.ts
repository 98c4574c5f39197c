/** Splits a line into pieces, and marks those that match one of the words. */
export function marked(line: string, words: readonly string[]) {
  if (!words.length) return [{ text: line, hit: false }]
  const [lower, marks] = [line.toLowerCase(), Array<boolean>(line.length).fill(false)]
  for (const word of words) for (let at = lower.indexOf(word); at >= 0; at = lower.indexOf(word, at + 1)) marks.fill(true, at, at + word.length)
  const pieces: { text: string, hit: boolean }[] = []
  marks.forEach((hit, at) => {
    const last = pieces[pieces.length - 1]
    if (last?.hit === hit) last.text += line[at]
    else pieces.push({ text: line[at]!, hit })
  })
  return pieces
}
