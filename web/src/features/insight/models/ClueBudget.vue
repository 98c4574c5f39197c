<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLoad } from '@/ui/useLoad'
import { monthDays, numberText } from '@/ui/format'
import { firstDay } from './tried'

/** 误报预算: how many groundless clues the bureau accepts, the resulting threshold, and how many groundless clues its officers actually received. */
const [router, session] = [useRouter(), useSession()]
const load = useLoad(() => get('/api/model-results/budget'))
const latestSetting = computed(() => load.data.value?.coming ?? load.data.value?.present)
const describeSetting = ({ budget, clueFrom }: Schemas['ShowBudgetSetting']) => (budget === null
  ? `不按误报率控制，直接设定综合得分达到 ${clueFrom} 自动转为线索`
  : `每 100 个排放口每月容许 ${budget} 条误报，综合得分达到 ${clueFrom} 自动转为线索`)
const [chosenBudget, isDraftOpen] = [ref(0), ref(false)]
function choose(budget: number) { [chosenBudget.value, isDraftOpen.value] = [budget, true] }
</script>

<template>
  <div class="budget">
    <PageTitle />
    <LoadState :load="load">
      <template #default="{ data }">
        <section class="card gap-above">
          <h2>现行：{{ describeSetting(data.present) }}</h2>
          <p v-if="data.coming">自 {{ data.coming.from }} 起：{{ describeSetting(data.coming) }}。</p>
          <p class="hint">容许的误报数越小，误报越少，漏报越多。未达到阈值的发现仍列在<RouterLink to="/morning">今日核实</RouterLink>，可人工转为线索。</p>
          <el-table :data="data.choices" size="small">
            <TableColumn v-slot="{ row }" :of="data.choices" label="每 100 个排放口每月" min-width="150">{{ row.groundless }} 条</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.choices" :label="`折合本辖区 ${data.outlets} 个排放口`" min-width="180">
              每月约 {{ numberText(row.groundless * data.outlets / 100, 1) }} 条
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.choices" label="线索的阈值" min-width="100">{{ row.clueFrom }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.choices" label="线索增减情况" min-width="160">
              <RouterLink :to="`/model-tuning?clueFrom=${row.clueFrom}`">按本局数据试算</RouterLink>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.choices" label="选用" width="120">
              <b v-if="row.groundless === latestSetting?.budget">{{ data.coming ? '即将施行' : '现行' }}</b>
              <el-button v-else size="small" :disabled="!session.may('reviewData')" @click="choose(row.groundless)">改用该档</el-button>
            </TableColumn>
          </el-table>
          <p class="hint">
            各档阈值按公开数据和模拟排放口测定，不是本地的实测结果{{ data.ownModels ? '；本局已调整模型的权重或阈值，实际偏差可能更大' : '' }}，请对照下表。
            调整由监控或监管人员起草，法制人员在<RouterLink to="/rule-drafts">规则草案</RouterLink>中施行。
          </p>
        </section>
        <section class="card gap-above">
          <h2>本辖区实际的误报</h2>
          <el-table :data="data.months" size="small">
            <TableColumn v-slot="{ row }" :of="data.months" label="登记月份" min-width="140">
              <RouterLink :to="`/model-results?from=${row.first}&to=${monthDays(row.first)[1]}`">{{ row.first.slice(0, 7) }}</RouterLink>
              {{ row.first === data.months[0]?.first ? '（至今）' : '' }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="data.months" label="自动转的线索" min-width="110" align="right">{{ row.clues }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.months" label="查实" align="right">{{ row.found }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.months" label="查无" align="right">{{ row.unfounded }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.months" label="未检查即排除" min-width="110" align="right">{{ row.dismissed }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.months" label="待核查或已移送" min-width="120" align="right">{{ row.unknown }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="data.months" label="每 100 个排放口的误报" min-width="200" align="right">
              <span v-if="row.groundless === null" class="hint">{{ row.clues ? '暂无结论' : '暂无线索' }}</span>
              <template v-else>
                <b v-if="row.groundless > (data.present.budget ?? Infinity)" class="over fault">超出现行控制值</b> {{ row.unknown ? '至少' : '' }} {{ row.groundless }} 条
              </template>
            </TableColumn>
          </el-table>
          <p class="hint">误报指查无问题及未检查即排除的线索，按现有的排放口数折算；不含人工转入及用电监控的线索。点击月份查看各模型成效。</p>
        </section>
        <RequestForm v-model:open="isDraftOpen" path="/api/model-tuning" :title="`误报率控制改为每 100 个排放口每月 ${chosenBudget} 条`" verb="起草"
          next="成为规则草案，法制人员施行后对所有地区生效；本局调整过的权重和模型阈值不变。" :initial="{ inForceFrom: firstDay(latestSetting!.from) }" :extra-body="{ budget: chosenBudget }"
          @done="answer => router.push(`/rule-drafts/${(answer as Schemas['ProposeDraftProposed']).id}`)" />
      </template>
    </LoadState>
  </div>
</template>

<style scoped>
.budget { min-width: 0; } p { margin: var(--gap-2) 0; }
</style>
