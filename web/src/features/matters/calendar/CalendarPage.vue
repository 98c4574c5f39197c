<script setup lang="ts">
import { ref, watch } from 'vue'
import { get } from '@/api/client'
import { useSession } from '@/frame/session'
import { useMenuChoices } from '@/frame/menuChoices'
import PageTitle from '@/frame/PageTitle.vue'
import DateTimeText from '@/ui/DateTimeText.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText, thisYear } from '@/ui/format'
import LoadYear from './LoadYear.vue'
import YearGrid from './YearGrid.vue'

const session = useSession()
const years = useLoad(() => get('/api/calendar'))
const chosenYear = ref(thisYear())
const file = useLoad(() => get(`/api/calendar/${chosenYear.value}`), false)
const isImportOpen = ref(false)

watch(years.data, (knownYears, before) => {
  const last = knownYears?.[knownYears.length - 1]
  if (before || !last) return
  if (knownYears.some(year => year.year === thisYear())) void file.reload()
  else chosenYear.value = last.year
})
watch(chosenYear, () => void file.reload())
async function reload(year?: number) {
  await years.reload()
  if (year && year !== chosenYear.value) chosenYear.value = year
  else await file.reload()
}
useLive('calendar', () => void reload())
const menu = useMenuChoices()
</script>

<template>
  <LoadState :load="years">
    <template #default="{ data }">
      <div class="in-column">
        <header class="card head page-head">
          <div>
            <PageTitle />
            <p class="hint">法定期限按本页的工作日计算。未载入的年份不推算具体日期，仅提示最早可能的日期；尚无正式安排的年份标注“暂定”。</p>
          </div>
          <el-button v-if="session.may('manageSettings') && menu.whole" type="primary" @click="isImportOpen = true">载入一年</el-button>
        </header>
        <EmptyState v-if="data.length === 0" kind="empty" title="暂无工作日历" detail="由系统管理员载入。" />
        <template v-else>
          <nav class="in-row" aria-label="年份">
            <button v-for="year in data" :key="year.year" type="button" class="year outlined" :class="{ on: year.year === chosenYear }"
              :aria-pressed="year.year === chosenYear"
              @click="chosenYear = year.year">
              {{ year.year }}年<StateTag v-if="year.provisional" word="暂定" tone="near" />
            </button>
          </nav>
          <LoadState :load="file">
            <template #default="{ data: shown }">
              <section class="card">
                <div class="line in-row-wide gap-below">
                  <h2>{{ shown.year.year }}年 <StateTag v-if="shown.year.provisional" word="暂定" tone="near" /><StateTag v-else word="已发布" tone="good" /></h2>
                  <span class="hint">工作日 {{ shown.year.workdays }} 天 · {{ plainText(shown.year.document) }}</span>
                  <span class="legend"><i class="holiday">休</i>节假日 <i class="makeup">班</i>调休上班 <i class="weekend" />周末</span>
                </div>
                <YearGrid :file="shown" />
              </section>
              <section class="card">
                <h2>载入记录</h2>
                <p v-if="shown.year.loadings.length === 0" class="hint">{{ shown.year.provisional ? '尚未载入，按周末和固定日期的节日推算。' : '系统内置，未另行载入。' }}</p>
                <article v-for="row in shown.year.loadings" :key="row.at" class="gap-above">
                  <p>
                    <DateTimeText :value="row.at" /> {{ plainText(row.byName) }}
                    载入{{ row.provisional ? '暂定日历' : '正式日历' }}：{{ plainText(row.document) }}
                  </p>
                  <table v-if="row.moved.length" class="moved ruled">
                    <thead><tr><th scope="col">案件、线索</th><th scope="col">期限</th><th scope="col">原日期</th><th scope="col">重算为</th></tr></thead>
                    <tbody>
                      <tr v-for="(moved, at) in row.moved" :key="at">
                        <td>{{ plainText(moved.owner) }}</td>
                        <td>{{ moved.name }}</td>
                        <td>{{ moved.was }}</td>
                        <td>{{ moved.now }}</td>
                      </tr>
                    </tbody>
                  </table>
                  <p v-else class="hint">暂无期限因此变动。</p>
                </article>
              </section>
            </template>
          </LoadState>
        </template>
      </div>
      <LoadYear v-model:open="isImportOpen" @loaded="reload($event.year)" />
    </template>
  </LoadState>
</template>

<style scoped>
.year { display: inline-flex; align-items: center; gap: 6px; padding: 4px 12px; cursor: pointer; }
.year.on { border-color: var(--accent); color: var(--accent); background: var(--accent-soft); font-weight: 600; }
.line h2 { display: flex; align-items: center; gap: 6px; }
.legend { margin-left: auto; display: inline-flex; align-items: center; gap: 6px; font-size: 12px; color: var(--ink-2); }
.legend i {
  display: inline-block; width: 20px; height: 18px; text-align: center; font-style: normal; font-size: 12px;
  line-height: 18px; border: 1px solid var(--line);
}
.holiday { color: var(--overdue-text); background: #fbeeec; }
.makeup { color: var(--accent); background: var(--accent-soft); }
.weekend { background: var(--page); }
.moved { margin-top: 6px; }
</style>
