<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { useRouter } from 'vue-router'
import { asked, isFinding } from '@/ui/answers'
import { suspectReadings } from '../notebook/gauge'
import type { Notebook } from '../notebook/notebook'
import { completed, drafted, parts, type Part } from '../notebook/sentences'
import Entry from '../ui/Entry.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'

/** The parts of the record, drafted from the answers. The officer may rewrite a part; the draft is stored beside the new text. */
const { book } = defineProps<{ book: Notebook }>()
const draft = computed(() => drafted(book.setting.job, book.form, book.visit))
const c = computed(() => completed(book.visit.content, draft.value))
const hasFindings = computed(() => !!book.form && asked(book.form, book.visit.content.answers).some(isFinding))
const omitPart = (was: Record<string, string> | null, part: Part) => Object.fromEntries(Object.entries(was ?? {}).filter(([name]) => name !== part))

const savePart = (part: Part, text: string) => book.write(was =>
  ({ [part]: text, drafted: text === draft.value[part] ? omitPart(was.drafted, part) : { ...was.drafted, [part]: draft.value[part] } }))

// Where nothing points to a violation, one tap records the conclusion and opens the text for reading.
const router = useRouter()
const isClean = computed(() => c.value.found === null && !c.value.awaitsResults && !hasFindings.value && !c.value.violation && !c.value.putRight?.length)
const mustAwait = computed(() => !!c.value.samples?.length || suspectReadings(book.setting.job, c.value.measurements).length > 0)
const conclude = (found: boolean | null) => book.write(() => ({ found, awaitsResults: found === null || null }))
async function findNothing() {
  await conclude(mustAwait.value ? null : false)
  await router.push(`/visits/${book.id}/read`)
}

// Saves the sentences now, so that the office has them even if this phone never connects again.
onMounted(() => book.visit.sheet ? undefined : book.write(() => Object.fromEntries(parts.map(([part]) => [part, c.value[part]]))))
</script>

<template>
  <Screen title="现场情况和结论" :back="`/visits/${book.id}`" white>
    <div class="pad">
      <div class="pair">
        <button type="button" class="button" :aria-pressed="c.found === true" @click="conclude(true)">发现违法行为</button>
        <button v-if="mustAwait" type="button" class="button" :aria-pressed="!!c.awaitsResults" @click="conclude(null)">待监测结果</button>
        <button v-else type="button" class="button" :aria-pressed="c.found === false" @click="conclude(false)">未发现</button>
      </div>
      <RouterLink :to="`/visits/${book.id}/extras?then=facts`" class="plain">继续采样或测量</RouterLink>
      <p v-if="(c.found === false || c.awaitsResults) && hasFindings" class="note">有题目答为“否”。如确不构成违法，请在“其他”中填写理由。</p>
      <template v-for="[part, title] in parts" :key="part">
        <Entry :label="title" :value="c[part]" :lines="2" :save="text => savePart(part, text)"
          :placeholder="part === 'other' || (part === 'measures' && !c.found) ? '选填' : part === 'violation' && isClean ? '未发现时无需填写' : '必填'" />
        <div v-if="(c.drafted?.[part] ?? draft[part]) !== draft[part]" class="note">
          <p>改写后答题或证据已变化。根据当前答题生成的内容为：{{ draft[part] || '（无内容）' }}</p>
          <div class="pair">
            <button type="button" class="plain" @click="savePart(part, draft[part])">改用此内容</button>
            <button type="button" class="plain" @click="savePart(part, c[part])">保留我的修改</button>
          </div>
        </div>
      </template>
    </div>
    <template #actions>
      <button v-if="isClean" type="button" class="button filled" @click="findNothing">
        {{ mustAwait ? '待监测结果' : '未发现违法' }}，阅读全文<Icon name="onward" />
      </button>
      <RouterLink v-else :to="`/visits/${book.id}/read`" class="button filled">结束检查，阅读全文<Icon name="onward" /></RouterLink>
    </template>
  </Screen>
</template>
