<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import ReportBars from './ReportBars.vue'
import ReportForm from './ReportForm.vue'
import { tonnes, type Period } from './permit'

/** Compares one year's reports with the measured totals. `period` names the report period to show, or only its year. */
const props = defineProps<{ source: string, today: string, period?: string }>()
const emit = defineEmits<{ show: [period: string], changed: [] }>()
const session = useSession()
const currentYear = computed(() => Number(props.today.slice(0, 4)))
/** Until the first quarter is over, the latest quarterly and yearly reports are those of last year. */
const defaultYear = computed(() => currentYear.value - (Number(props.today.slice(5, 7)) <= 3 ? 1 : 0))
const year = computed(() => Number(props.period?.slice(0, 4)) || defaultYear.value)
const load = useFollowingLoad(() => get(`/api/sources/${props.source}/permit/reports`, { year: year.value }))
useLive(['permits', 'amounts'], () => void load.reload())

const periods = computed(() => load.data.value?.periods ?? [])
const shownPeriod = computed(() => periods.value.find(one => one.name === props.period) ?? periods.value.filter(one => one.stamp).pop()
  ?? [...periods.value].pop())
const peerPeriods = computed(() => periods.value.filter(one => one.months === shownPeriod.value?.months))
const pickedKey = ref('')
const line = computed(() => shownPeriod.value?.lines.find(one => one.place + one.factor === pickedKey.value) ?? shownPeriod.value?.lines[0])

const isFormOpen = ref(false)
const isRemoveOpen = ref(false)
const editedPeriod = shallowRef<Period>()
function onChanged(period?: string) {
  if (period) emit('show', period)
  emit('changed')
  void load.reload()
}
</script>

<template>
  <section class="card" aria-label="执行报告与实测">
    <header class="in-row gap-below">
      <h2>执行报告与实测</h2>
      <el-select :model-value="year" class="year" size="small" aria-label="年度" @change="(chosen: number) => emit('show', String(chosen))">
        <el-option v-for="back in 5" :key="back" :value="currentYear + 1 - back" :label="`${currentYear + 1 - back}年`" />
      </el-select>
      <el-select :model-value="shownPeriod?.name" class="year" size="small" aria-label="报告期" @change="(name: string) => emit('show', name)">
        <el-option v-for="one in periods" :key="one.name" :value="one.name" :label="one.name.slice(5) || '全年'" />
      </el-select>
      <span v-if="session.may('editSources')" class="acts no-print at-end">
        <el-button v-if="shownPeriod?.stamp" link type="primary" @click="editedPeriod = shownPeriod; isFormOpen = true">更正</el-button>
        <el-button v-if="shownPeriod?.stamp" link type="primary" @click="editedPeriod = shownPeriod; isRemoveOpen = true">删除</el-button>
        <el-button size="small" @click="editedPeriod = undefined; isFormOpen = true">录入报告</el-button>
      </span>
    </header>
    <LoadState :load="load" :rows="6">
      <template #default="{ data }">
        <div v-if="shownPeriod && line" class="both">
          <div>
            <p class="key small-text"><b>{{ plainText(line.factorName) }}</b> {{ plainText(line.place) }}，吨<i />实测<i class="reported" />报告</p>
            <ReportBars :periods="peerPeriods" :line="line" :chosen="shownPeriod.name" @show="name => emit('show', name)" />
          </div>
          <div class="lines">
            <table>
              <thead><tr><th>污染物</th><th>实测</th><th>报告</th><th>有效数据</th><th>比对</th></tr></thead>
              <tbody>
                <tr v-for="one in shownPeriod.lines" :key="one.place + one.factor" :class="{ low: one.match === 'understated' }">
                  <td>
                    <button type="button" class="as-link" @click="pickedKey = one.place + one.factor">{{ plainText(one.factorName) }}</button>
                    <small>{{ plainText(one.place) }}</small>
                  </td>
                  <td>{{ one.measured === null ? '无数据' : tonnes(one.measured) }}<small v-if="one.substituted">另替代 {{ tonnes(one.substituted) }}</small></td>
                  <td>{{ one.reported === null ? '/' : tonnes(one.reported) }}</td>
                  <td>{{ one.validPercent === null ? '无' : `${one.validPercent}%` }}</td>
                  <td>
                    <b v-if="one.match === 'understated'">少 {{ Math.round(100 - one.reported! / one.measured! * 100) }}%</b>
                    <StateTag v-else v-bind="words.AmountMatch[one.match]" />
                  </td>
                </tr>
              </tbody>
            </table>
          </div>
        </div>
        <p v-else class="hint">{{ shownPeriod?.name }}暂无录入的报告，也无自动监测排放量。</p>
        <details class="hint">
          <summary class="gap-above">数据差异不等于瞒报，请先要求企业说明计算方法。计算依据</summary>
          实测值为有效小时排放量之和，不含替代值，数据缺失只会使其偏小。有效数据是有效小时占报告期内非停运小时的比例，联网前的小时计为缺失。
          报告比实测少 {{ data.tolerancePercent }}% 以上且相差超过 {{ data.leastGapTonnes }} 吨时列为疑问；有效数据不足 {{ data.enoughValidPercent }}% 时不判定为相符。
          排放口或其合计的全年实测超过许可年排放量而年报未超过时，即使差额不足 {{ data.tolerancePercent }}% 也列为疑问。
          全厂合计与有自动监测的排放口之和比较。这些比例是本系统的设置，不是认定违法的标准。
        </details>
      </template>
    </LoadState>
    <ReportForm v-model:open="isFormOpen" :source="source" :today="today" :report="editedPeriod" :known="periods" @saved="onChanged" />
    <RequestForm v-model:open="isRemoveOpen" :path="`/api/sources/${source}/permit/reports/remove`" :title="`删除${editedPeriod?.name ?? ''}执行报告`" verb="删除"
      next="已发出的核实和登记的线索不会随之撤回。" :extra-body="{ period: editedPeriod?.name, stamp: editedPeriod?.stamp }" @done="onChanged()" />
  </section>
</template>

<style scoped>
.year { width: 92px; }
.both { display: grid; grid-template-columns: minmax(0, 4fr) minmax(0, 5fr); gap: var(--gap-4); }
.key i { display: inline-block; width: 10px; height: 10px; margin: 0 4px 0 12px; background: var(--series-1); }
.key .reported { background: var(--series-2); opacity: 0.7; }
.lines { max-height: 300px; overflow: auto; }
table { width: 100%; font-size: var(--text-table); line-height: 1.35; }
th { position: sticky; top: 0; background: var(--page); color: var(--ink-2); font-weight: 400; white-space: nowrap; }
th, td { padding: 5px 6px; border-bottom: 1px solid var(--line); text-align: right; }
tr > :first-child { text-align: left; }
small { display: block; color: var(--ink-2); font-size: 12px; }
.low { background: var(--el-color-warning-light-9); } .low b { color: var(--near-text); }
@media (max-width: 800px) { .both { grid-template-columns: minmax(0, 1fr); } }
</style>
