<script setup lang="ts">
import { useRouter } from 'vue-router'
import type { Notebook } from '../notebook/notebook'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { colleagues, correctSecond } from './sighting'

/** Corrects the second officer of a visit that has no task. */
const { book } = defineProps<{ book: Notebook }>()
const [router, back] = [useRouter(), `/visits/${book.id}/door`]
const { busy, run } = useBusy()
const otherOfficers = book.visit.sighted ? colleagues().filter(one => one.personId !== book.colleague.personId) : []
const chooseOfficer = (card: typeof otherOfficers[number]) => run(() => correctSecond(book, card).then(() => router.replace(back)))
</script>

<template>
  <Screen title="更正同行的人" :back="back">
    <div class="pad">
      <p>当前记录为{{ book.colleague.name }}。请选择从检查开始即在场的人员，并重新确认到场。</p>
      <p class="hint">如在检查中途更换人员，请作废本次记录，重新亮证检查。</p>
      <div v-if="otherOfficers.length" class="rows card">
        <button v-for="one in otherOfficers" :key="one.personId" type="button" class="row" :disabled="busy" @click="chooseOfficer(one)">
          <span class="grow"><b>{{ one.name }}</b><span class="hint">{{ one.unit }}，{{ one.certificate }}</span></span>
        </button>
      </div>
      <p v-else class="note">本机名册中无其他持证人员。请联网后在任务页点击“更新”。</p>
    </div>
  </Screen>
</template>
