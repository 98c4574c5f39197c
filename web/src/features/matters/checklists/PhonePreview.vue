<script setup lang="ts">
import { computed, onMounted, ref, shallowRef, watch } from 'vue'
import phoneStyles from '@/field/field.css?inline'
import { lacksOfAnswer } from '@/field/notebook/lacks'
import QuestionRow from '@/field/visit/QuestionRow.vue'
import { asked, grouped, type Asked, type FormAnswer, type FormDefinition } from '@/ui/answers'
import { nothingFound, nothingFoundText, openChecks, type Change } from '@/ui/findings'

/** Previews the draft as on the phone, with the phone's own controls and rules. The answers given here are not stored. */
const props = defineProps<{ form: FormDefinition, open?: string }>()
const answers = ref<FormAnswer[]>([])
const askedItems = computed(() => asked(props.form, answers.value))
const shownId = ref(props.open)
watch(() => props.open, id => { shownId.value = id })
const groups = computed(() => grouped(askedItems.value))
const isShown = ({ question }: Asked) => [shownId.value, `${shownId.value}~1`].includes(question.id)
const groupIndex = computed(() => shownId.value ? groups.value.findIndex(some => some.some(isShown)) : 0)
const group = computed(() => groups.value[groupIndex.value])
const lacks = ({ question, answer }: Asked) => answer?.answer ? lacksOfAnswer(question, answer, false, askedItems.value) : []

function change(itemId: string, update: Change) {
  const before = answers.value.find(each => each.itemId === itemId) ?? { itemId, answer: '', note: '' }
  answers.value = [...answers.value.filter(each => each !== before), { ...before, ...update(before) }]
  return Promise.resolve()
}

const moveGroup = (by: number) => { shownId.value = groups.value[groupIndex.value + by]?.[0]?.question.id }

function finishGroup() {
  for (const { question } of openChecks(group.value ?? [])) void change(question.id, nothingFound(question))
  if (openChecks(group.value ?? []).length === 0) moveGroup(1)
}

// A shadow root confines the phone's styles and keeps the console's styles out.
const [frame, screen] = [ref<HTMLElement>(), shallowRef<HTMLElement>()]
onMounted(() => {
  const [root, sheet] = [frame.value!.attachShadow({ mode: 'open' }), new CSSStyleSheet()]
  sheet.replaceSync(phoneStyles.replace(/:root|\bbody(?=\s*\{)/g, ':host'))
  root.adoptedStyleSheets = [sheet]
  screen.value = root.appendChild(document.createElement('div'))
})
</script>

<template>
  <aside class="preview" aria-label="手机预览">
    <p class="title">
      <b>手机预览</b><span class="hint">可试答，不会保存</span>
      <button type="button" class="as-link" @click="answers = []; shownId = undefined">从头试答</button>
    </p>
    <div ref="frame" class="phone" />
    <Teleport v-if="screen" :to="screen">
      <div v-if="group">
        <p class="row"><b class="grow">{{ group[0]!.question.group || '检查清单' }}</b><span
          class="hint">第 {{ groupIndex + 1 }} 组，共 {{ groups.length }} 组</span></p>
        <QuestionRow v-for="one in group" :key="one.question.id + one.question.answerType" :question="one.question" :given="one.answer" :lacks="lacks(one)"
          :change="made => change(one.question.id, made)" @open="shownId = one.question.id">
          <template v-if="one.question.answerType === 'photo'" #beside><button type="button" class="button" disabled>拍照</button></template>
          <template v-if="isShown(one)">
            <p v-if="one.question.how" class="hint">{{ one.question.how }}</p>
            <p v-if="one.question.factor" class="hint">现场还会显示排放口的限值和自动监测值。</p>
            <p v-if="one.question.article" class="good">依据：{{ one.question.article }}</p>
          </template>
        </QuestionRow>
        <div class="pad">
          <button type="button" class="button filled" @click="finishGroup">
            {{ openChecks(group).length ? nothingFoundText(group) : groupIndex + 1 < groups.length ? '下一组' : '已答完' }}
          </button>
          <button v-if="groupIndex > 0" type="button" class="plain" @click="moveGroup(-1)">上一组</button>
        </div>
      </div>
      <div v-else class="pad">
        <p class="note">{{ askedItems.length ? '根据当前试答内容，本题无需作答。请先回答前面的题目。' : '添加问题后，可在此预览手机端效果。' }}</p>
        <button v-if="askedItems.length" type="button" class="button" @click="shownId = undefined">到第 1 组</button>
      </div>
    </Teleport>
  </aside>
</template>

<style scoped>
.title { display: flex; align-items: baseline; gap: var(--gap-2); margin-bottom: var(--gap-2); }
.title .as-link { margin-left: auto; }
.phone { min-height: 480px; max-height: 70vh; border: 6px solid #26312c; border-radius: 20px; background: #fff; overflow-y: auto; }
</style>
