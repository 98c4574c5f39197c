/** The demo accounts whose pages are all opened. Each is a part of the long run. */
export const people = [
  'jianguan', 'zhifa1', 'jiankong', 'zhidui', 'fagui', 'juzhang', 'anshen', 'qiye1', 'yunwei', 'wangge', 'gongan', 'anquan', 'shenji', 'xitong',
]
