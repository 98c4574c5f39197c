<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, reactive, ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { asked, grouped, isFinding, type Asked } from '@/ui/answers'
import { cleanAnswer, nothingFound, nothingFoundText, openChecks } from '@/ui/findings'
import { now } from '../link/clock'
import { changeAnswer } from '../notebook/changeAnswer'
import { isPictured, lacksOfAnswer, lapsedText } from '../notebook/lacks'
import type { Notebook } from '../notebook/notebook'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import ExhibitCard from './ExhibitCard.vue'
import QuestionCapture from './QuestionCapture.vue'
import QuestionRow from './QuestionRow.vue'

/** Shows one group of the checklist. The URL may name any question of the group. */
const { book } = defineProps<{ book: Notebook }>()
const [router, id, here] = [useRouter(), String(useRoute().params.item), `/visits/${book.id}`]
const { busy, run } = useBusy()
const all = computed(() => book.form ? asked(book.form, book.visit.content.answers) : [])
const groups = computed(() => grouped(all.value))

// An answer on this screen may hide the named question, but never the first of its group.
const firstId = (groups.value.find(items => items.some(one => one.question.id === id)) ?? groups.value[0])?.[0]?.question.id
const at = computed(() => groups.value.findIndex(items => items.some(one => one.question.id === firstId)))
const group = computed(() => groups.value[at.value] ?? [])
const openItems = computed(() => openChecks(group.value))
const pathOf = (items: Asked[] | undefined) => items && `${here}/groups/${items[0]!.question.id}`
const nextPath = computed(() => pathOf(groups.value[at.value + 1]) ?? (book.writes && !all.value.some(isFinding) ? `${here}/facts` : here))

const hasTried = ref(false)
const lacksOf = ({ question, answer }: Asked) => book.writes ? lacksOfAnswer(question, answer, isPictured(book, question.id), all.value) : []
const shownLacks = (one: Asked) => one.answer?.answer || (hasTried.value && !cleanAnswer(one.question)) ? lacksOf(one) : []
const findUnfinished = (items: Asked[]) => items.find(one => lacksOf(one).length > 0 || openChecks([one]).length > 0)
const isFolded = ({ question }: Asked) => !!question.factor || (!question.key && ['text', 'number', 'day'].includes(question.answerType))

// 未发现问题 is recorded only for questions that have been visible between the title and the buttons.
const [list, seenIds] = [ref<HTMLElement>(), reactive(new Set<string | undefined>())]
const unseenItems = computed(() => openItems.value.filter(one => !seenIds.has(one.question.id)))
const rows = () => [...list.value?.querySelectorAll<HTMLElement>('[data-item]') ?? []]
const scrollToItem = (item: string) => rows().find(row => row.dataset.item === item)?.scrollIntoView()
const watcher = new IntersectionObserver(crossed => {
  for (const one of crossed) if (one.isIntersecting) seenIds.add((one.target as HTMLElement).dataset.item)
}, { rootMargin: '-130px 0px -130px' })
watch([list, group], () => rows().forEach(row => watcher.observe(row)), { flush: 'post' })
onMounted(() => { if (id !== firstId) requestAnimationFrame(() => scrollToItem(id)) })
onBeforeUnmount(() => watcher.disconnect())

async function goOn() {
  if (unseenItems.value[0]) return scrollToItem(unseenItems.value[0].question.id)
  await Promise.all(openItems.value.map(({ question }) => book.answer(question.id, nothingFound(question))))
  await book.settled()
  // These answers may have brought up further questions.
  const unfinishedItem = findUnfinished(group.value)
  hasTried.value = true
  if (unfinishedItem) scrollToItem(unfinishedItem.question.id)
  else await router.replace(nextPath.value)
}

const buttonLabel = computed(() => unseenItems.value.length > 0 && seenIds.size > 0 ? `还有 ${unseenItems.value.length} 项未检查`
  : openItems.value.length > 0 ? nothingFoundText(group.value) : at.value + 1 < groups.value.length ? '下一组' : '已答完')
</script>

<template>
  <Screen :title="group[0]?.question.group || '检查清单'" :back="here" white>
    <template #aside>
      <span class="hint count">第 {{ at + 1 }} 组，共 {{ groups.length }} 组</span><RouterLink :to="here" class="plain"><Icon name="list" />目录</RouterLink>
    </template>
    <template #below>
      <div class="groups"><i v-for="(some, place) in groups" :key="place" :class="{ done: !findUnfinished(some), current: place === at }" /></div>
    </template>
    <div ref="list">
      <QuestionRow v-for="one in group" :key="one.question.id" :data-item="one.question.id" :question="one.question" :given="one.answer" :folded="isFolded(one)"
        :lacks="shownLacks(one)" :change="made => changeAnswer(book, one.question, made)" @open="router.replace(`${here}/questions/${one.question.id}`)">
        <template v-if="one.question.answerType === 'photo'" #beside><QuestionCapture :book="book" :item="one" medium="photo" /></template>
        <p v-if="lapsedText(one, now())" class="note">{{ lapsedText(one, now()) }}</p>
        <ExhibitCard v-for="exhibit in book.visit.exhibits.filter(each => each.itemId === one.question.id)" :key="exhibit.fileId" :book="book"
          :exhibit="exhibit" />
        <div v-if="isFinding(one)" class="pair">
          <QuestionCapture :book="book" :item="one" medium="photo" /><QuestionCapture :book="book" :item="one" medium="film" />
          <RouterLink :to="`${here}/questions/${one.question.id}`" class="plain" replace>依据和处理</RouterLink>
        </div>
      </QuestionRow>
    </div>
    <p class="line foot">
      <span class="hint">点击题目可查看检查方法、拍照或补充</span>
      <RouterLink v-if="findUnfinished(group)" :to="pathOf(groups[at + 1]) ?? here" class="plain" replace>暂时跳过</RouterLink>
    </p>
    <template #actions>
      <RouterLink :to="pathOf(groups[at - 1]) ?? (book.writes ? `${here}/door` : here)" class="button" replace>{{ at > 0 ? '上一组' : '上一步' }}</RouterLink>
      <button type="button" class="button filled" :disabled="busy" @click="run(goOn)">{{ buttonLabel }}</button>
    </template>
  </Screen>
</template>

<style scoped>
.screen :deep(h1) { max-height: 48px; line-height: 24px; white-space: normal; }
.count { margin: 0 6px; white-space: nowrap; }
.groups { display: flex; gap: 3px; }
.groups i { flex: 1; height: 6px; background: var(--line); }
.groups .done, .groups .current { background: var(--accent); }
.groups .current { opacity: .5; }
.foot { min-height: 56px; padding: 0 16px; }
</style>
