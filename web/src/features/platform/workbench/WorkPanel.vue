<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import OtherPosts from '@/features/platform/inbox/OtherPosts.vue'
import { useFunctions } from '@/frame/functions'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad, type Load } from '@/ui/useLoad'
import { useNow } from '@/ui/useNow'
import { today } from '@/ui/format'
import { firstStepOf } from './firstSteps'
import { gather, isLate, single, type Item } from './rows'
import SigningSections from './SigningSections.vue'
import type { Signing } from './useSigning'
import WorkSections from './WorkSections.vue'

type Slice = Schemas['InboxSlice']

/** The post's pending items, grouped by the work to be done. Further tabs show items awaiting others and items already handled. A head's first tab is for
 * signing. */
const props = defineProps<{ todo: Load<Slice>, urged: readonly Item[], heads: boolean, visits?: ReadonlyMap<string, string>, signing?: Signing }>()
const [session, now] = [useSession(), useNow()]
const tab = ref<'sign' | 'todo' | 'going' | 'done'>(props.signing ? 'sign' : session.post?.role === 'superiorReader' ? 'going' : 'todo')
const going = useLoad(() => (props.heads ? get('/api/workbench/team') : get('/api/workbench/box', { box: 'waiting' })))
const done = useLoad<Slice>(() => get('/api/inbox', { box: 'done', size: 50 }), false)
watch(tab, chosen => { if (chosen === 'done') void done.reload() })
useLive(props.heads ? ['inbox', 'turns'] : 'inbox', () => void going.reload(), 5_000)

const load = computed(() => ({ sign: props.todo, todo: props.todo, going, done })[tab.value])
const plainSection = (title: string, items: readonly Item[]) =>
  (items.length ? [{ title, count: items.length, rows: items.map(item => single(item)), looks: true }] : [])
const sections = computed(() => {
  const items = load.value.data.value?.items ?? []
  if (tab.value === 'sign') return []
  if (tab.value === 'done') return plainSection('最近办理', items)
  if (tab.value === 'going') {
    const inTime = items.filter(item => !isLate(item, now.value))
    const kinds = [...new Set(inTime.map(item => item.kind))]
    return [...plainSection('已经逾期', items.filter(item => !inTime.includes(item))),
      ...kinds.flatMap(kind => plainSection(kind, inTime.filter(item => item.kind === kind)))]
  }
  const ownSections = gather(items, { now: now.value, today: today(), lateFirst: !session.may('inspect'), visits: props.visits })
  const urgedIndex = props.heads ? Number(ownSections[0]?.key === 'late') : ownSections.length
  return [...ownSections.slice(0, urgedIndex), ...plainSection('请督办（别人在办，不计入待办）', props.urged), ...ownSections.slice(urgedIndex)]
})
const hiddenCount = computed(() => (load.value.data.value && tab.value !== 'sign' ? load.value.data.value.total - load.value.data.value.items.length : 0))
const ownCount = computed(() => props.todo.data.value && props.todo.data.value.total - props.todo.data.value.items.filter(item => item.ofAnotherPost).length)
const tabs = computed(() => [
  ...props.signing ? [{ key: 'sign' as const, word: '待签', count: props.todo.data.value && props.signing.rows.length }] : [],
  { key: 'todo' as const, word: props.signing ? '其他待办' : '待办', count: ownCount.value },
  { key: 'going' as const, word: props.heads ? '全队在办' : '在办', count: going.data.value?.total },
  { key: 'done' as const, word: '已办', count: undefined },
])
const functions = useFunctions()
const firstStep = computed(() => (session.post?.role ? firstStepOf(session.post.role, functions.value) : undefined))
const emptyTitles = { sign: '没有等您签批的事项', todo: '暂无待办事项', going: '暂无他人在办的事项', done: '您尚未办理过事项' }
</script>

<template>
  <section class="work" aria-label="我的待办">
    <header>
      <h2>{{ tab === 'sign' ? '待我签批' : heads ? '待我处理' : '我的待办' }}</h2>
      <span class="hint">{{ tab === 'sign' ? '别人在等的排在前面；点标题看原件' : '按办理事项分组' }}</span>
      <div role="tablist" aria-label="事项分类">
        <button v-for="one in tabs" :key="one.key" type="button" role="tab" :aria-selected="one.key === tab" @click="tab = one.key">
          {{ one.word }} {{ one.count }}
        </button>
      </div>
    </header>
    <div class="scrolls">
      <OtherPosts v-if="session.switchesPosts" then="/" />
      <LoadState :key="tab" :load="load" :rows="8">
        <WorkSections :sections="sections" :past="tab === 'done'" @done="todo.reload()" />
        <SigningSections v-if="tab === 'sign' && signing?.rows.length" :signing="signing" />
        <div v-else-if="!sections.length" class="quiet">
          <h3>{{ emptyTitles[tab] }}</h3>
          <p v-if="tab === 'todo'" class="hint">有新的任务、工单或者审批时，最急的排在这里。</p>
          <p v-if="tab === 'sign' && ownCount" class="first-step"><el-button type="primary" @click="tab = 'todo'">查看其他待办</el-button></p>
          <template v-else-if="firstStep && tab !== 'done'">
            <p class="first-step">{{ firstStep.why }}</p>
            <el-button type="primary" @click="$router.push(firstStep.path)">{{ firstStep.word }}</el-button>
          </template>
        </div>
        <p v-if="hiddenCount > 0" class="beyond hint">
          另有 {{ hiddenCount }} 件{{ tab === 'done' ? '更早的' : '期限较远的' }}。
          <RouterLink v-if="tab !== 'going' || !heads" :to="`/inbox?box=${tab === 'going' ? 'waiting' : tab}`">到待办事项查看 ›</RouterLink>
        </p>
      </LoadState>
    </div>
  </section>
</template>

<style scoped>
.work {
  display: flex; flex-direction: column; min-height: 0; overflow: hidden; background: var(--surface); border: 1px solid var(--line);
  border-radius: var(--radius);
}
header { display: flex; flex: none; flex-wrap: wrap; align-items: baseline; gap: var(--gap-2); padding: 10px 14px; }
h2 { font-size: 15px; }
[role=tablist] { display: flex; gap: 14px; margin-left: auto; }
[role=tab] { padding: 0; border: 0; background: none; color: var(--ink-2); font: inherit; cursor: pointer; }
[role=tab][aria-selected=true] { color: var(--accent); font-weight: 600; }
.scrolls { flex: 1; min-height: 0; overflow-y: auto; }
.quiet { padding: 60px 24px; border-top: 1px solid var(--line); text-align: center; } .quiet h3 { font-size: 18px; }
.first-step { margin: var(--gap-6) 0 var(--gap-3); }
.beyond { padding: 10px 14px; border-top: 1px solid var(--line); }
</style>
