<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, onMounted, reactive, ref, shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { isoText } from '@/ui/format'
import { now } from '../link/clock'
import type { Notebook } from '../notebook/notebook'
import { marked, parts } from '../notebook/sentences'
import { sheetOf, titleOf, type Sheet } from '../notebook/sheet'
import ShownSketch from '../sketch/ShownSketch.vue'
import Icon from '../ui/Icon.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { useLacks } from './useLacks'

/** 阅读全文: nobody signs before every page has been on the screen. */
const { book } = defineProps<{ book: Notebook }>()
const [router, here] = [useRouter(), `/visits/${book.id}`]
const { busy, run } = useBusy()
const sheet = shallowRef<Sheet>()
const lacks = useLacks(book)
const [seenEnds, ends, speaking] = [reactive(new Set<Element>()), ref<HTMLElement[]>([]), ref(false)]
const watcher = new IntersectionObserver(all => all.forEach(one => { if (one.isIntersecting) seenEnds.add(one.target) }), { rootMargin: '0px 0px -90px' })
const pageLength = 700

const pages = computed(() => {
  const { head = [], parts: sections = [], content } = sheet.value ?? {}
  const draftOf = (title: string) => content?.drafted?.[parts.find((_, at) => titleOf(at) === title)?.[0] ?? '']
  const blocks = [
    ...head.flat().map(({ label, value }) => ({ heading: false, text: `${label}：${value}`, draft: undefined })),
    ...sections.flatMap(({ title, paragraphs }) =>
      [{ heading: true, text: title, draft: undefined }, ...paragraphs.map(text => ({ heading: false, text, draft: draftOf(title) }))]),
  ]
  const all: (typeof blocks)[] = []
  let length = pageLength
  for (const [at, block] of blocks.entries()) {
    if (length >= pageLength && !blocks[at - 1]?.heading) { all.push([]); length = 0 }
    all[all.length - 1]!.push(block)
    length += block.text.length
  }
  return all
})
const unreadPages = computed(() => book.visit.sheet ? 0 : pages.value.length - seenEnds.size)

onMounted(async () => {
  await book.settled()
  if (book.visit.sheet) sheet.value = JSON.parse(book.visit.sheet) as Sheet
  else if (lacks.value.length === 0) sheet.value = sheetOf(book, isoText(now()))
  await nextTick()
  for (const end of ends.value) watcher.observe(end)
})
onBeforeUnmount(() => { watcher.disconnect(); window.speechSynthesis?.cancel() })

function speak() {
  window.speechSynthesis?.cancel()
  speaking.value = !speaking.value
  if (speaking.value)
    for (const { text } of pages.value.flat()) window.speechSynthesis?.speak(Object.assign(new SpeechSynthesisUtterance(text), { lang: 'zh-CN' }))
}

const goToSigning = () => run(async () => {
  await book.add(() => book.visit.sheet ? undefined : { read: JSON.stringify(sheet.value) })
  await router.push(`${here}/sign`)
})
</script>

<template>
  <Screen :title="sheet ? '签字前读全文' : `还差 ${lacks.length} 处`" :back="here" white>
    <template v-if="sheet" #aside><button type="button" class="plain" @click="speak"><Icon name="speak" />{{ speaking ? '停' : '朗读' }}</button></template>
    <template v-if="sheet" #below><div class="pages"><i v-for="page in pages.length" :key="page"
      :class="{ read: page <= pages.length - unreadPages }" /></div></template>
    <div v-if="!sheet" class="rows">
      <RouterLink v-for="lack in lacks" :key="lack.page + lack.text" :to="`${here}/${lack.page}`" class="row">
        <span class="grow">{{ lack.text }}</span><Icon name="next" :size="18" />
      </RouterLink>
    </div>
    <article v-else class="pad">
      <RouterLink v-if="book.visit.colleague?.code && !book.visit.sheet" :to="`${here}/colleague?tally`" class="note">
        {{ book.colleague.name }}手机上{{ book.visit.tally ? '的记录已并入，此后新增的记录' : '的记录' }}不在签名范围内。点击此处{{ book.visit.tally ? '再' : '' }}扫码并入。
      </RouterLink>
      <h2>{{ book.setting.recordTitle }}</h2>
      <template v-for="(page, at) in pages" :key="at">
        <template v-for="(block, index) in page" :key="index">
          <h3 v-if="block.heading">{{ block.text }}</h3>
          <p v-else class="written">
            <component :is="own ? 'mark' : 'span'" v-for="({ piece, own }, place) in marked(block.text, block.draft)" :key="place">{{ piece }}</component>
          </p>
        </template>
        <ShownSketch v-if="at === pages.length - 1" :book="book" />
        <p ref="ends" class="line hint end"><span>第 {{ at + 1 }} 页，共 {{ pages.length }} 页</span><span>签名处</span></p>
      </template>
    </article>
    <template v-if="sheet" #actions>
      <p class="line"><b>{{ unreadPages ? `还有 ${unreadPages} 页未阅读` : '已阅读完毕' }}</b><span class="hint"><mark>黄底</mark>为手工修改的内容</span></p>
      <button type="button" class="button filled" :disabled="unreadPages > 0 || busy" @click="goToSigning">
        <Icon :name="unreadPages ? 'lock' : 'pen'" />{{ unreadPages ? '读完才能签字' : '去签字' }}
      </button>
    </template>
  </Screen>
</template>

<style scoped>
article { gap: 8px; font-size: 18px; line-height: 1.75; }
h2 { font-size: 22px; text-align: center; }
h3 { margin-top: 8px; }
mark { background: #fff0c2; color: #121916; }
.end { margin: 8px 0; padding: 10px 14px; border: 1px dashed var(--edge); border-radius: 8px; }
.pages { display: flex; gap: 3px; }
.pages i { flex: 1; height: 6px; background: var(--line); }
.pages .read { background: var(--accent); }
</style>
