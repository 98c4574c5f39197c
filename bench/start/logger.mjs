// A logger of the demo city.
import { once } from 'node:events'
import { connect } from 'node:net'

// A real-time value of a logger of the demo city, which is answered only once it is stored.
function packet() {
  const now = new Date(Date.now() + 8 * 3600_000).toISOString().replace(/\D/g, '')
  const body = `QN=${now};ST=31;CN=2011;PW=123456;MN=010000A8900016F061100101;Flag=5;CP=&&DataTime=${now.slice(0, 14)};a21026-Rtd=12.5,a21026-Flag=N&&`
  let crc = 0xffff
  for (const byte of Buffer.from(body)) {
    crc = (crc >> 8) ^ byte
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >> 1) ^ 0xa001 : crc >> 1
  }
  return `##${String(body.length).padStart(4, '0')}${body}${crc.toString(16).toUpperCase().padStart(4, '0')}\r\n`
}

export async function loggerAnswered(gateway) {
  const line = connect(gateway, '127.0.0.1')
  try {
    line.write(packet())
    const [answer] = await once(line, 'data', { signal: AbortSignal.timeout(120_000) })
    return answer.includes('CN=9014')
  } finally {
    line.destroy()
  }
}
