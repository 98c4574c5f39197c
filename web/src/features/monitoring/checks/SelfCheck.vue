<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import { asProblem, type Problem } from '@/api/problem'
import { usePage } from '@/frame/usePage'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform } from '@/ui/feedback'
import { plainText, shortText, today } from '@/ui/format'
import type { SourceChoice } from '@/features/monitoring/readings/series'
import PageTitle from '@/frame/PageTitle.vue'
import { severities, short, type SelfAnswer } from './check'

/** Runs the platform's checks on the enterprise's own outlet for chosen days, before it answers an order or files marks. */
const page = usePage()
const choices = ref<SourceChoice[]>([])
const outlet = ref<string | undefined>(page.route.query.outlet as string | undefined)
const days = ref<[string, string]>([(page.route.query.from as string | undefined) ?? today(-7), (page.route.query.to as string | undefined) ?? today()])
const answer = shallowRef<SelfAnswer>()
const problem = shallowRef<Problem>()
const busy = ref(false)

async function searchOutlets(q: string) {
  choices.value = (await perform(() => get('/api/readings/sources', { q }))) ?? []
  outlet.value ??= choices.value.find(choice => choice.outletId)?.outletId ?? undefined
}
void searchOutlets('').then(runChecks)

async function runChecks() {
  if (!outlet.value) return
  busy.value = true
  problem.value = undefined
  try { answer.value = await get('/api/checks/self', { outletId: outlet.value, from: days.value[0], to: days.value[1] }) }
  catch (thrown) { problem.value = asProblem(thrown); answer.value = undefined }
  finally { busy.value = false }
}
</script>

<template>
  <section class="page">
    <header class="head in-row-wide gap-below">
      <PageTitle />
      <el-select v-model="outlet" filterable remote :remote-method="searchOutlets" placeholder="排放口" aria-label="排放口" class="choose">
        <el-option v-for="choice in choices" :key="choice.outletId + choice.monitorId" :value="choice.outletId"
          :label="`${choice.enterprise} · ${choice.outlet}`" />
      </el-select>
      <el-date-picker v-model="days" type="daterange" value-format="YYYY-MM-DD" :clearable="false" start-placeholder="开始日期" end-placeholder="结束日期"
        range-separator="至" aria-label="时段" class="range" />
      <el-button type="primary" :loading="busy" :disabled="!outlet" @click="runChecks()">开始自查</el-button>
    </header>
    <p class="hint">反馈督办、提交标记前，企业可按平台的核查规则自查数据。结果仅对您显示，不保存，也不通知任何人。每项核查的含义见<RouterLink to="/checks">核查目录</RouterLink>。</p>
    <EmptyState v-if="problem" kind="error" :title="problem.title" :detail="problem.detail" :code="problem.code" />
    <template v-else-if="answer">
      <p class="sentence gap-around">
        <b>{{ plainText(answer.enterpriseName) }} {{ plainText(answer.outletName) }}</b>，{{ answer.from }} 至 {{ answer.to }}：{{ answer.sentence }}
      </p>
      <table v-if="answer.lines.length" class="ruled">
        <thead>
          <tr>
            <th scope="col">核查</th>
            <th scope="col">严重程度</th>
            <th scope="col">因子</th>
            <th scope="col">时段</th>
            <th scope="col">发现</th>
            <th scope="col">处理办法</th>
            <th v-if="answer.lines[0]?.score !== null" scope="col" class="right">得分</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(line, at) in answer.lines" :key="at">
            <td>{{ line.name }}<br><span class="hint">{{ line.code }}</span></td>
            <td><StateTag v-bind="severities[line.severity]" /></td>
            <td>{{ line.factorName }}</td>
            <td class="unbroken">{{ shortText(line.from) }}<br>至 {{ shortText(line.to) }}</td>
            <td>{{ plainText(line.say) }}</td>
            <td>{{ line.cure }}</td>
            <td v-if="line.score !== null" class="right">{{ short(line.score) }}</td>
          </tr>
        </tbody>
      </table>
      <EmptyState v-else-if="answer.hours > 0" kind="empty" title="未发现问题" detail="该时段的数据已通过全部核查。" />
    </template>
  </section>
</template>

<style scoped>
.page { padding: var(--gap-3) 0; }
.choose { width: 340px; } .head :deep(.range) { flex: none; width: 280px; }
table { background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
th { white-space: nowrap; }
.right { text-align: right; font-variant-numeric: tabular-nums; }
</style>
