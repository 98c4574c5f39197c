<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import { dayText, plainText, shortText } from '@/ui/format'
import { compare, readDraw, type Compared, type DrawText } from './draw'

/** Public page of one draw. The browser recomputes the draw to prove it fair, with any public value that the visitor wants to try. */
const id = String(useRoute().params.id)
const publicValue = ref('')
const file = shallowRef<DrawText>()
const result = shallowRef<Compared>()
const fault = ref('')
const busy = ref(false)
const load = useLoad(async () => {
  const data = await get(`/api/public/draws/${id}`)
  if (data.draw.state === 'published') {
    publicValue.value = data.draw.value ?? ''
    void loadAndVerify()
  }
  return data
})
const matchCount = computed(() => result.value?.same.filter(Boolean).length ?? 0)
const isVerified = computed(() => result.value && result.value.pool && result.value.secret && result.value.crews
  && matchCount.value === result.value.same.length)

async function loadAndVerify() {
  if (!globalThis.crypto?.subtle) { fault.value = '当前连接无法在浏览器中计算。请用 https 地址打开本页，或下载文件用核验工具重算。'; return }
  try {
    file.value = readDraw(await (await fetch(`/api/public/draws/${id}/file`)).text())
    await recomputeDraw()
  }
  catch { fault.value = '抽取文件加载失败，请刷新后再试。' }
}
async function recomputeDraw() {
  if (!file.value || busy.value) return
  busy.value = true
  try { result.value = await compare(file.value, publicValue.value) }
  finally { busy.value = false }
}
const causes: Record<string, string> = {
  certificate: '执法证失效', leave: '请假或外出', left: '人员调离', recusal: '回避', barred: '借调或培训过期', closed: '企业关闭', stopped: '企业停产',
  moved: '企业迁出', capped: '检查次数已达上限',
}
const substituteText = computed(() => Object.entries(causes)
  .map(([code, word]) => ({ word, count: file.value?.substitutes.filter(one => one.cause === code).length }))
  .filter(one => one.count).map(one => `${one.word} ${one.count} 次`).join('，'))
const shortenDigest = (digest: string) => digest.slice(0, 16).replace(/(.{4})(?=.)/g, '$1 ')
function describeUnvisited(picks: readonly { result: string }[]) {
  const count = picks.filter(pick => pick.result === '没有检查').length
  return count ? `；${count} 家未检查，不计入抽查数` : ''
}
type Share = Record<'objects' | 'count', number | string>
const sumClasses = (list: readonly Share[], of: keyof Share) => list.reduce((all, one) => all + Number(one[of]), 0)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data: { draw, picks, pending, reassigned } }">
      <div :class="{ two: picks.length }">
        <section>
          <h1 v-if="pending">已公开 {{ picks.length }} 家，其余 {{ pending }} 家办结后公开</h1>
          <h1 v-else>{{ picks.length ? '抽取结果验算' : draw.state === 'voided' ? '本次抽查已作废' : '名单已封存，尚未公开' }}</h1>
          <p class="hint">
            {{ plainText(draw.agency) }}{{ draw.year }}年第{{ draw.quarter }}季度，{{ sumClasses(draw.classes, 'objects') }} 家抽 {{ sumClasses(draw.classes,
            'count') }} 家
            <template v-if="draw.partners.length">，与{{ plainText(draw.partners.join('、')) }}联合</template>
          </p>
          <p v-if="draw.scope" class="hint">定向抽查，{{ plainText(draw.scope) }}</p>
          <details v-if="draw.matters.length" class="hint"><summary>抽查事项：{{ plainText(draw.matters.map(one => one.name).join('、')) }}</summary>
            <p v-for="one in draw.matters" :key="one.code">{{ plainText(one.name) }}{{ one.basis ? `，依据：${plainText(one.basis)}` : '' }}</p>
          </details>
          <p v-if="draw.voidedFor" class="card said">{{ plainText(draw.voidedFor) }}</p>
          <div v-if="draw.publishedAt" class="verdict" :class="{ wrong: result && !isVerified }" role="status">
            <div>
              <b>{{ fault || (!result ? '正在计算…' : isVerified ? `${picks.length} 家全部一致` : `${picks.length} 家中仅 ${matchCount} 家一致`) }}</b>
              <p v-if="result" class="hint">
                {{ !result.pool ? '名单与事先公布的校验码不符' : !result.secret ? '随机种子与事先公布的校验码不符'
                  : !result.crews ? '递补的人员与验算结果不一致' : '由您的浏览器即时验算' }}
              </p>
            </div>
            <button v-if="result" type="button" :disabled="busy" @click="publicValue = draw.value ?? ''; recomputeDraw()">重新验算</button>
          </div>
          <ol>
            <li><time class="muted">{{ dayText(draw.sealedAt) }}</time><div><b>先封存名单和随机种子</b><p class="hint">仅公布校验码，此后任何改动均可发现</p>
              <p v-if="picks.length" class="code">名单 {{ shortenDigest(draw.poolDigest) }}…<br>随机种子 {{ shortenDigest(draw.secretDigest) }}…</p>
              <p v-else class="code">名单 {{ draw.poolDigest }}<br>随机种子 {{ draw.secretDigest }}</p></div></li>
            <li><time class="muted">{{ draw.valueAt ? shortText(draw.valueAt) : dayText(draw.valueOn) }}</time><div><b>等待事先无法预知的公开随机数</b>
              <p class="hint">{{ plainText(draw.valueName) }}{{ draw.publishedAt ? '，改一位试试' : draw.value ? `：${draw.value}` : '' }}</p>
              <form v-if="file" @submit.prevent="recomputeDraw">
                <input v-model="publicValue" aria-label="公开随机数" autocomplete="off"><button type="submit" :disabled="busy">据此抽取</button>
              </form></div></li>
            <li><time class="muted">{{ dayText(draw.publishedAt ?? draw.publishBy) }}</time><div>
              <b>{{ draw.publishedAt ? `抽查结束，全部公开${describeUnvisited(picks)}` : '最迟于该日公开已办结的结果，其余办结后公开' }}</b>
              <p class="hint">{{ draw.publishedAt ? '任何人均可根据名单和随机种子复算结果' : '为防止泄露检查信息，未办结的企业暂不公开；随机种子随最后一家企业公开' }}</p>
              <p v-if="reassigned" class="hint">{{ reassigned }} 家企业的部分检查人员为人工指派，非随机抽取。</p>
              <p v-if="substituteText" class="hint">随机递补：{{ substituteText }}。递补的顺序同样可复算</p></div></li>
          </ol>
          <p v-if="draw.publishedAt"><a :href="`/api/public/draws/${id}/file`">下载全部材料</a>　<span class="hint">也可使用自有程序或核验工具 qj-verify 复算</span></p>
        </section>
        <table v-if="picks.length" class="ruled">
          <thead><tr><th /><th>抽中的企业</th><th v-if="draw.publishedAt">一致</th><th>检查结果</th></tr></thead>
          <tbody><tr v-for="(pick, at) in picks" :key="pick.id">
            <td class="hint">{{ pick.isSubstitute ? '递补' : at + 1 }}</td>
            <td v-if="pick.isBody">{{ plainText(pick.name) }}</td>
            <td v-else><RouterLink :to="`/sources/${pick.id}`">{{ plainText(pick.name) }}</RouterLink></td>
            <td v-if="draw.publishedAt">{{ !result ? '…' : result.same[at] ? '✓' : '不同' }}</td>
            <td :class="{ found: pick.result.startsWith('发现问题') || pick.result === '已立案' }">{{ pick.result }}</td>
          </tr></tbody>
        </table>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.two { display: grid; grid-template-columns: minmax(0, 1.1fr) minmax(0, 1fr); gap: 48px; align-items: start; }
.verdict {
  display: flex; justify-content: space-between; align-items: center; gap: var(--gap-4); margin: var(--gap-4) 0; padding: var(--gap-4);
  border-radius: var(--radius); background: #e8f1ee;
}
.verdict b { font-size: 20px; } .verdict p { margin: 4px 0 0; } .verdict.wrong { background: #fbeeec; }
.said { padding: var(--gap-4); }
button {
  padding: 8px 16px; border: 1px solid var(--accent); border-radius: var(--radius); background: var(--surface); color: var(--accent); font-size: 15px;
  cursor: pointer; white-space: nowrap;
}
ol { list-style: none; margin: var(--gap-4) 0; padding: 0; border-top: 1px solid var(--line); }
li { display: grid; grid-template-columns: 100px minmax(0, 1fr); gap: var(--gap-3); padding: var(--gap-4) 0; border-bottom: 1px solid var(--line); }
li p { margin: 4px 0 0; } .code { font-family: monospace; font-size: 13px; overflow-wrap: anywhere; }
form { display: flex; gap: var(--gap-2); margin-top: var(--gap-2); }
input { flex: 1; min-width: 0; padding: 8px 12px; border: 1px solid var(--line); border-radius: var(--radius); font-size: 16px; }
td:nth-last-child(-n + 2), th { white-space: nowrap; }
.found { color: var(--overdue-text); font-weight: 600; }
@media (max-width: 800px) { .two { grid-template-columns: minmax(0, 1fr); gap: var(--gap-4); } li { grid-template-columns: minmax(0, 1fr); gap: 2px; } }
</style>
