// Whether the time of a refused sign-in tells that an account exists. Beside a demo city on this machine; each of its accounts gets some wrong passwords.
// Start it with --SignIn:PasswordRounds=210000, as an installation has it.
//   QINGJIAN_URL=http://127.0.0.1:8080 node bench/sign-in.mjs [rounds]
const house = process.env.QINGJIAN_URL
const rounds = Number(process.argv[2] ?? 4)
const accounts = await (await fetch(`${house}/api/demo/accounts`)).json()
let sent = 0

// Each from another address, or the house would stop weighing them.
async function refusal(name) {
  const began = performance.now()
  const answer = await fetch(`${house}/api/session`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-requested-with': 'qingjian', 'x-forwarded-for': `198.51.100.${sent++ % 250}` },
    body: JSON.stringify({ name, password: 'not the password' }),
  })
  const { code } = await answer.json()
  if (code !== 'sign-in-failed') throw new Error(`${name}: ${answer.status} ${code}`)
  return performance.now() - began
}

// Two kinds of unknown names show how far medians differ by chance.
const times = { known: [], unknown: [], 'other unknown': [] }
for (let round = 0; round < rounds; round++)
  for (const { name } of accounts) {
    times.known.push(await refusal(name))
    times.unknown.push(await refusal(`no-${name}`))
    times['other unknown'].push(await refusal(`nor-${name}`))
  }
for (const [kind, all] of Object.entries(times)) console.log(`${kind}: median ${all.sort((a, b) => a - b)[all.length >> 1].toFixed(1)} ms of ${all.length}`)
