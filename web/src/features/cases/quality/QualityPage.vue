<script setup lang="ts">
import { computed } from 'vue'
import { download, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useDivisions } from '@/frame/divisions'
import PageTitle from '@/frame/PageTitle.vue'
import RequestButton from '@/ui/RequestButton.vue'
import DayRange from '@/ui/DayRange.vue'
import LoadState from '@/ui/LoadState.vue'
import { usualDays } from '@/ui/periods'
import { perform } from '@/ui/feedback'
import { useAddress } from '@/ui/useAddress'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import BarRows from './BarRows.vue'
import { newRound } from './round'
import ScoreChart from './ScoreChart.vue'

/** 案件质量: how the cases of an area were handled in a period. */
const divisions = useDivisions()
const period = useAddress(usualDays())
const query = computed(() => ({ ...divisions.scope, ...period }))
const load = useFollowingLoad(() => get('/api/case-quality', query.value))
useLive('case-tallies', () => void load.reload())

const toBars = (figures: readonly Schemas['Figure'][]) => figures.map(figure => ({ name: figure.title, value: figure.value, figures: [figure] }))
const signedPercent = (percent: number | null) => `${(percent ?? 0) > 0 ? '+' : ''}${percent}%`
</script>

<template>
  <div class="quality in-column">
    <header class="in-row">
      <PageTitle />
      <DayRange v-model:from="period.from" v-model:to="period.to" />
      <el-button @click="perform(() => download('/api/case-quality/export', query), '已导出')">导出</el-button>
      <RequestButton path="/api/review-rounds" word="发起评查" permission="scoreFiles" v-bind="newRound"
        @done="answer => $router.push(`/review-rounds/${(answer as Schemas['SealRoundSealedRound']).id}`)" />
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <p class="card outcome rolls">
          <template v-if="(data.filing[0]?.percent ?? null) === null">该时段无可判断是否逾期的立案，</template>
          <template v-else>该时段逾期立案 <b :class="{ bad: data.filing[0]?.late.value }">{{ data.filing[0]?.late.value }}</b> 件，</template>
          <template v-if="data.undone.length">被纠正的决定 <b class="bad">{{ data.undone.reduce((sum, ground) => sum + (ground.value ?? 0), 0) }}</b> 件。</template>
          <template v-else>暂无决定被纠正的记录。</template>
          <span class="hint">导入的历史案件不计入立案及时率和裁量偏离度；其处罚依据仅有原表文字，列为“历史导入（未归类）”。</span>
        </p>
        <div class="cards">
          <section class="card rolls">
            <h2>各环节用时 <small>按决定日期，自然日；深色为一般用时（中位数），浅色为九成案件的最长用时</small></h2>
            <BarRows label="各环节用时" :heads="['一般 / 九成以内', '案件']" :bars="data.steps.map(row =>
              ({ name: row.cases.title, value: row.median, behind: row.p90, text: `${row.median} / ${row.p90} 日`, figures: [row.cases] }))" />
          </section>
          <section class="card rolls">
            <h2>立案及时率 <small>按立案日期</small></h2>
            <BarRows label="立案及时率" :heads="['及时率', '按期', '逾期']" :bars="data.filing.map(row =>
              ({ name: row.name, value: row.percent, behind: row.percent === null ? null : 100, text: `${row.percent}%`, figures: [row.inTime, row.late] }))" />
          </section>
          <section class="card rolls">
            <h2>法条使用频率 <small>按决定日期，不含不予处罚</small></h2>
            <p v-if="!data.articles.length" class="hint">该时段无处罚决定记录。</p>
            <div v-else class="long">
              <BarRows label="法条使用频率" :heads="['占比', '决定']" :bars="data.articles.map(row =>
                ({ name: row.decisions.title, about: row.causes, value: row.percent, text: `${row.percent}%`, figures: [row.decisions] }))" />
            </div>
            <details>
              <summary>案由目录中有效而未使用过的条款 {{ data.unused.length }} 条</summary>
              <ul class="long" tabindex="0">
                <li v-for="row in data.unused" :key="row.article">{{ row.article }} <span class="hint">{{ row.causes }}</span></li>
              </ul>
            </details>
          </section>
          <section class="card rolls">
            <h2>裁量偏离度 <small>决定的罚款与裁量表的建议数额相比</small></h2>
            <p v-if="!data.weighing[0]?.decisions.value" class="hint">该时段无按裁量表计算建议数额的罚款决定。</p>
            <template v-else>
              <BarRows label="偏离的分布" :heads="['决定']" :bars="toBars(data.deviations)" />
              <BarRows label="各区县平均偏离" :heads="['平均偏离', '决定']" class="below"
                :bars="data.weighing.map(row => ({ name: row.name, value: row.meanPercent, text: signedPercent(row.meanPercent),
                figures: [row.decisions] }))" />
            </template>
          </section>
          <section class="card rolls">
            <h2>案卷评查 <small>按抽取日期</small><RouterLink class="at-end" to="/file-reviews">全部案卷 ›</RouterLink></h2>
            <ScoreChart :asked="query" />
          </section>
          <section class="card rolls">
            <h2>被纠正的决定 <small>变更、撤销、确认违法或无效，按原因</small><RouterLink class="at-end" to="/undone-decisions">全部 ›</RouterLink></h2>
            <p v-if="!data.undone.length" class="hint">该时段无相关记录。</p>
            <BarRows v-else label="被纠正的原因" :heads="['决定']" :bars="toBars(data.undone)" />
          </section>
        </div>
        <p class="hint">作出决定和结案后随即计入，其他变动每5分钟更新。</p>
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
h1 { flex: 1; }
.cards { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: var(--gap-3); }
h2 { display: flex; flex-wrap: wrap; align-items: baseline; gap: 0 var(--gap-2); margin-bottom: var(--gap-2); }
h2 small, h2 a { font-size: 13px; font-weight: 400; } h2 small { color: var(--ink-2); }
.outcome { margin: 0; } .outcome b { font-size: 22px; } .outcome .bad { color: var(--overdue-text); } .outcome .hint { display: block; }
.long { max-height: 320px; overflow-y: auto; margin: 0; padding: 0; list-style: none; font-size: 13px; } .below { margin-top: var(--gap-3); }
summary { margin-top: var(--gap-2); color: var(--accent); font-size: 13px; }
@media (max-width: 1100px) { .cards { grid-template-columns: minmax(0, 1fr); } }
</style>
