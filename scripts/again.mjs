// Prints a filter for the tests that failed, by .NET test results, or nothing when none or many did: node scripts/again.mjs results.trx
import { readFileSync } from 'node:fs'

// More than a few have a cause of their own.
const most = 5
const text = readFileSync(process.argv[2], 'utf8')
const failed = [...new Set([...text.matchAll(/<UnitTestResult [^>]*testName="([^"(]+)[^>]*outcome="Failed"/g)].map(([, name]) => name))]
// These judge what the whole run did, and alone find nothing to judge. Only what was not driven can follow from another test's failure.
const ofTheWhole = failed.filter(name => /\.(OneRecordPerActTests|SameAnswerTests)\./.test(name))
const excusable = ofTheWhole.length < failed.length && ofTheWhole.every(name => name.endsWith('.Every_changing_endpoint_was_driven'))
if (excusable && failed.length <= most) console.log(failed.map(name => `FullyQualifiedName~${name}`).join('|'))
