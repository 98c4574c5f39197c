<script setup lang="ts">
import { computed } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { usePage } from '@/frame/usePage'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { periodNamed } from '@/ui/periods'
import StateTag from '@/ui/StateTag.vue'
import { useAddress } from '@/ui/useAddress'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { daysText, valueText } from '../evaluation/figures'
import PeerRadar from './PeerRadar.vue'
import PeerStrip from './PeerStrip.vue'
import { isCompared, kinds, usualDays } from './portrait'
import SitterCard from './SitterCard.vue'

/** One portrait: its notable traits, each trait compared with the peers and with the previous period, and the most similar peers. */
const page = usePage(() => load.data.value && `${load.data.value.card.name} 画像`)
const [kind, key] = [page.param('kind'), page.param('key')]
const filters = useAddress({ division: '', ...usualDays() })
const days = computed(() => ({ from: filters.from, to: filters.to, period: periodNamed(filters.period) }))
const question = computed(() => ({ ...days.value, division: filters.division || undefined }))
const load = useFollowingLoad(() => get(`/api/portraits/${kind}/${key}`, question.value))

const summaries = computed(() => (load.data.value ? [
  {
    title: '与同类相比', sentences: load.data.value.standing,
    none: load.data.value.card.partial ? `${load.data.value.peerCount < 3 ? '同类不足三个' : '数据不全'}，不作结论；各方面的数值见下表。` : '可比较的方面均处于同类的中间水平。',
  },
  {
    title: '与上期相比', sentences: load.data.value.changes,
    none: load.data.value.sides.some(side => side.before !== null && !side.known) ? '无超出偶然波动的变化。' : '本期或上期的数据不全，不作比较。',
  },
] : []))
const barStyle = (part: Schemas['ReadPortraitPart'], all: Schemas['ReadPortraitPart'][]) => ({ width: `${part.cell.part / all[0]!.cell.part * 100}%` })
</script>

<template>
  <LoadState :load="load" :rows="12">
    <template #default="{ data }">
      <article class="portrait">
        <header class="card">
          <div class="who">
            <p class="hint">
              <RouterLink :to="{ path: '/portraits', query: { kind, ...days } }">{{ kinds[kind]?.word }}画像</RouterLink> · {{ data.card.about }}
              <template v-if="kind === 'enterprise'"> · <RouterLink :to="`/sources/${key}`">企业档案</RouterLink></template>
            </p>
            <h1>{{ plainText(data.card.name) }}</h1>
            <p class="in-row"><StateTag v-for="tag in data.card.tags" :key="tag.word" v-bind="tag" /></p>
          </div>
          <div class="acts no-print">
            <DayRange v-model:from="filters.from" v-model:to="filters.to" v-model:period="filters.period" />
          </div>
          <figure v-if="isCompared(data.card)">
            <PeerRadar :percentiles="data.card.percentiles" :titles="data.sides.map(side => side.title)" />
            <figcaption class="hint">越靠外越高，虚线为同类的中间水平{{ data.card.percentiles.includes(null) ? '；* 无法比较' : '' }}</figcaption>
          </figure>
          <div class="told in-column gap-above">
            <section v-for="part in summaries" :key="part.title">
              <h2>{{ part.title }}</h2>
              <ul v-if="part.sentences.length" class="unmarked">
                <li v-for="one in part.sentences" :key="one.say" :class="one.tone"><RouterLink :to="one.path">{{ one.say }}</RouterLink></li>
              </ul>
              <p v-else class="hint">{{ part.none }}</p>
            </section>
            <p class="hint">同类：{{ data.area }}的{{ data.peers }}，共 {{ data.peerCount }} 个。本期 {{ daysText(data.extent) }}，上期 {{ daysText(data.before) }}。</p>
            <p class="hint">各岗位看到的数值相同，不含保密案件；打开的清单仅列出您可查看的记录。</p>
          </div>
        </header>

        <section class="card rolls inset" aria-label="各方面的数值">
          <table>
            <thead>
              <tr>
                <th scope="col">方面</th>
                <th scope="col" class="number">本期</th>
                <th scope="col" class="number">上期</th>
                <th scope="col" class="legend"><i class="own" />本期<i class="before" />上期<i class="peer" />同类<i class="median" />中位数</th>
                <th scope="col" class="number">百分位</th>
              </tr>
            </thead>
            <tbody>
              <tr v-for="side in data.sides" :key="side.title">
                <th scope="row" :title="side.measure.definition">
                  {{ side.title }}<small v-if="side.known && side.value !== null">{{ side.known }}</small>
                </th>
                <td v-for="(one, at) in [{ value: side.value, cell: side.cell }, { value: side.before, cell: side.cellBefore }]" :key="at" class="number"
                  :class="{ now: at === 0 && one.value !== null }">
                  <RouterLink v-if="one.value !== null && one.cell.rows" :to="one.cell.path"
                    :title="one.value === one.cell.value ? undefined : `合计${valueText(one.cell.value, side.measure.unit)}`">
                    {{ valueText(one.value, side.measure.unit) }}
                  </RouterLink>
                  <template v-else>{{ valueText(one.value, side.measure.unit) }}</template>
                </td>
                <td class="among"><PeerStrip :side="side" /></td>
                <td class="number">{{ side.rank?.percentile ?? '不比较' }}</td>
              </tr>
            </tbody>
          </table>
        </section>

        <aside class="in-column">
          <section v-for="makeup in data.makeups" :key="makeup.title" class="card">
            <h2>{{ makeup.title }}</h2>
            <p v-if="!makeup.parts.length" class="hint">本期无记录。</p>
            <RouterLink v-for="part in makeup.parts" :key="part.cell.path" :to="part.cell.path" class="part">
              <i :style="barStyle(part, makeup.parts)" /><span :title="part.name">{{ plainText(part.name) }}</span><b>{{ part.cell.value }}{{ makeup.unit }}</b>
            </RouterLink>
          </section>
        </aside>

        <section class="nearest">
          <h2>最相近的同类</h2>
          <p v-if="!data.nearest.length" class="hint">所选地区内可比较的同类或方面太少。</p>
          <div>
            <SitterCard v-for="near in data.nearest" :key="near.card.key" :card="near.card" :beside="data.card.percentiles"
              :to="{ path: `/portraits/${kind}/${near.card.key}`, query: question }">
              <span class="hint">相近度 {{ near.likeness }}</span><span class="why small-text">{{ near.why }}</span>
            </SitterCard>
          </div>
        </section>
      </article>
    </template>
  </LoadState>
</template>

<style scoped>
.portrait { display: grid; grid-template-columns: minmax(0, 1fr) 330px; gap: var(--gap-3); align-content: start; }
header, .nearest { grid-column: 1 / -1; }
header { display: grid; grid-template-columns: minmax(0, 1fr) 430px; grid-template-rows: auto 1fr; gap: 0 var(--gap-6); padding: var(--gap-4) var(--gap-6);
  border-top: 3px solid var(--accent); }
h1 { margin: 2px 0 6px; font-size: 24px; } h2 { margin-bottom: 6px; font-size: 14px; }
.acts { display: flex; flex-wrap: wrap; align-items: center; align-self: start; justify-content: flex-end; gap: var(--gap-4); }
figure { order: 1; margin: -36px 0 0; pointer-events: none; } figcaption { text-align: center; font-size: 12px; }
.told > p { margin-top: auto; font-size: 12px; }
li { margin: 6px 0; padding-left: 10px; border-left: 3px solid var(--series-2); line-height: 20px; }
li.bad { border-color: var(--overdue); } li.good { border-color: var(--in-time); }
li a { color: inherit; text-decoration: none; } li a:hover { color: var(--accent); text-decoration: underline; }
table { width: 100%; height: 100%; font-size: var(--text-table); }
th, td { padding: 6px var(--gap-2); font-weight: 400; text-align: left; white-space: nowrap; } td, thead th { color: var(--ink-3); }
tbody tr { border-top: 1px solid var(--line); } .number { text-align: right; } .now { color: var(--ink); font-size: 15px; font-weight: 600; }
th small { display: block; min-width: 190px; color: var(--ink-2); font-size: 12px; white-space: normal; }
td a { text-decoration: none; } .among { width: 58%; min-width: 300px; }
.legend { text-align: center; } .legend i { display: inline-block; width: 10px; height: 10px; margin: 0 4px 0 14px; border-radius: 50%; vertical-align: -1px; }
.own { background: var(--accent); } .before { border: 2px solid var(--series-3); } .peer { background: var(--paused); opacity: 0.5; }
.legend .median { width: 2px; border-radius: 0; background: var(--ink-2); }
aside .card:last-child { flex: auto; } aside .card { padding: var(--gap-3) var(--gap-4); }
.part { position: relative; display: flex; gap: var(--gap-2); margin-top: 4px; padding: 2px 6px; color: inherit; font-size: 13px; text-decoration: none; }
.part i { position: absolute; top: 0; bottom: 0; left: 0; border-radius: 2px; background: var(--accent); opacity: 0.13; } .part:hover { color: var(--accent); }
.part span { flex: 1; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.nearest > div { display: grid; grid-template-columns: repeat(auto-fill, minmax(min(320px, 100%), 1fr)); gap: var(--gap-3); }
@media (max-width: 1100px) {
  .portrait, header { grid-template-columns: minmax(0, 1fr); } .acts { justify-content: flex-start; margin-top: var(--gap-2); }
  figure { max-width: 430px; margin: var(--gap-3) 0 0; }
}
</style>
