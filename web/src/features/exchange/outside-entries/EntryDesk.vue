<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import DeadlineTag from '@/ui/DeadlineTag.vue'
import LoadState from '@/ui/LoadState.vue'
import PageButton from '@/ui/PageButton.vue'
import { recall } from '@/ui/remembered'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useFollowingLoad } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { dateText, monthAndDay, plainText, today, toMillis } from '@/ui/format'
import CopySheet from './CopySheet.vue'

type Entry = Schemas['ListOutsideEntriesRow']

/** Lists the matters still to be entered, by system and most urgent first, beside the copy sheet of the chosen matter. */
const session = useSession()

// The small window, placed beside the other system, has room for the copy sheet only.
const smallWindowId = useRoute().query.small?.toString()
const mayCorrect = session.may('mendReturns')
const includeOthers = ref(!mayCorrect || session.may('reportUpward'))
const load = useFollowingLoad(() => get('/api/outside-entries', { state: 'open', mine: !includeOthers.value, size: 200 }))
useLive('outside-entries', () => void load.reload())
const entries = computed(() => load.data.value?.items ?? [])
const systems = computed(() => [...new Set(entries.value.map(one => one.formName))]
  .map(name => ({ name, entries: entries.value.filter(one => one.formName === name) })))

// The sheet stays open while other users enter their matters. After a matter is entered, the next comes from the same system, which the user has open
// alongside.
const chosenId = ref(smallWindowId ?? recall<{ id: string }>('copy-sheet')?.id ?? '')
const system = ref('')
const chosenEntry = computed(() => entries.value.find(one => one.id === chosenId.value))
watch(entries, all => {
  choose(chosenEntry.value ?? all.find(one => one.formName === system.value) ?? all[0])
})
function choose(one?: Entry) {
  [chosenId.value, system.value] = [one?.id ?? '', one?.formName ?? '']
}

const now = useNow()
const isLate = (one: Entry) => toMillis(one.dueAt) < now.value
const lateCount = computed(() => entries.value.filter(isLate).length)
const dueToday = computed(() => entries.value.filter(one => !isLate(one) && dateText(one.dueAt) === today()).length)
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <h1 v-if="!smallWindowId" class="gap-below">
        {{ data.total ? `还有 ${data.total} 条待录入外部系统` : '暂无待录入外部系统的事项' }}{{ lateCount || dueToday ? '：' : ''
        }}<span v-if="lateCount" class="bad">{{ lateCount }} 条已逾期</span>{{ lateCount && dueToday ? '，' : '' }}{{ dueToday ? `${dueToday} 条今天到期` : '' }}
      </h1>
      <div :class="smallWindowId ? 'small' : 'desk'">
        <section v-if="!smallWindowId" class="card open" aria-label="待录入">
          <header>
            <h2 class="grow">待录入</h2>
            <el-checkbox v-if="mayCorrect" v-model="includeOthers">含他人承办的事项</el-checkbox>
            <RouterLink to="/outside-entries?state=entered">已录 {{ data.counts?.entered ?? 0 }}</RouterLink>
          </header>
          <div class="rows">
            <template v-for="one in systems" :key="one.name">
              <h3>{{ plainText(one.name) }} <span class="hint">{{ one.entries.length }}</span></h3>
              <button v-for="entry in one.entries" :key="entry.id" type="button" class="entry plain-button" :class="{ late: isLate(entry) }"
                :aria-current="entry === chosenEntry" @click="choose(entry)">
                <span class="due"><DeadlineTag :due="entry.dueAt" /><span class="hint">{{ monthAndDay(dateText(entry.dueAt)) }}</span></span>
                <span>
                  <b>{{ plainText(entry.party || entry.title) }}</b>
                  <span v-if="entry.changes" class="changed caution small-text">录入后修改过{{ plainText(entry.changes) }}，须同步修改对方系统</span>
                  <span v-else class="hint">{{ plainText(`${entry.title} · ${entry.persons || '负责上报的人员'}`) }}</span>
                </span>
              </button>
            </template>
            <p v-if="data.total > data.items.length" class="hint">此处显示最紧急的 {{ data.items.length }} 条，其余见“全部录入事项”。</p>
          </div>
          <footer class="hint">须录入的系统和时限，由本局按上级要求设定 <RouterLink class="unbroken" to="/outside-systems">查看设定 ›</RouterLink></footer>
        </section>
        <section class="card chosen">
          <template v-if="chosenEntry">
            <h2><RouterLink :to="chosenEntry.path">{{ plainText(`${chosenEntry.title} ${chosenEntry.party}`) }}</RouterLink></h2>
            <p v-if="smallWindowId" class="hint">{{ plainText(chosenEntry.formName) }}，还有 {{ data.total }} 条</p>
            <p v-else class="hint">按“{{ plainText(chosenEntry.formName) }}”的栏目顺序 · <RouterLink
              :to="`/outside-entries/${chosenEntry.id}`">办理记录和其他操作</RouterLink></p>
            <CopySheet v-if="mayCorrect" :key="chosenEntry.id" :entry="chosenEntry" @entered="load.reload()" @stale="load.reload()" />
          </template>
          <EmptyState v-else kind="empty" title="暂无待录入的事项" detail="在“外部系统名录”中设定本局须录入的系统后，每个案件、每次检查均在此列出，并按对方的栏目排列，供复制。">
            <PageButton to="/outside-systems" />
          </EmptyState>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.bad { color: var(--overdue-text); }
.desk { display: grid; grid-template-columns: minmax(0, 5fr) minmax(0, 8fr); gap: var(--gap-3); height: calc(100vh - 205px); min-height: 420px; }
.open { display: flex; flex-direction: column; padding: 0; overflow: hidden; } .rows { flex: 1; overflow-y: auto; }
.open header, .open footer, .rows > p { display: flex; align-items: center; gap: var(--gap-3); padding: var(--gap-2) var(--gap-4); }
.open footer { justify-content: space-between; border-top: 1px solid var(--line); }
h3 { padding: 6px var(--gap-4); border-top: 1px solid var(--line); background: var(--page); }
.entry { display: flex; align-items: center; gap: var(--gap-3); width: 100%; padding: 10px var(--gap-4); border-top: 1px solid var(--line); }
.entry > span { display: grid; min-width: 0; overflow-wrap: anywhere; } .entry .due { flex: 0 0 6.5em; justify-items: start; }
.entry.late { box-shadow: inset 3px 0 var(--overdue-text); }
.entry[aria-current="true"] { box-shadow: inset 3px 0 var(--accent); background: var(--accent-soft); }
.chosen { padding-bottom: 0; overflow-y: auto; } .chosen > p { margin: var(--gap-1) 0; }
.small { position: fixed; top: 0; right: 0; bottom: 0; left: 0; z-index: 100; display: grid; } .small .chosen { border: 0; border-radius: 0; }
@media (max-width: 900px) { .desk { grid-template-columns: minmax(0, 1fr); height: auto; } .rows { max-height: 40vh; } }
</style>
