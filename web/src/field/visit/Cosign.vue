<script setup lang="ts">
import { ref } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { storeFileWithNote } from '../notebook/files'
import type { Notebook } from '../notebook/notebook'
import Pad from '../ui/Pad.vue'
import { useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import { phone } from '../vault/vault'

/** The second officer signs, on his own phone, the digest of the text that was read on the first. */
const { book } = defineProps<{ book: Notebook }>()
const [sheet, router, me] = [String(useRoute().query.sheet), useRouter(), phone.value!]
const [pad, strokes] = [ref<InstanceType<typeof Pad>>(), ref<number[][]>([])]
const { busy, run } = useBusy()

const sign = () => run(async () => {
  await storeFileWithNote(book, await pad.value!.picture(me.personName), 'signature', null, fileId => ({
    signed: { role: 'officer', personId: me.personId, name: me.personName, sheet, fileId, strokes: strokes.value, reason: null, witness: null, code: null },
  }))
  await router.replace(`/visits/${book.id}/vouch?about=${sheet}`)
})
</script>

<template>
  <Screen title="签字" :back="`/visits/${book.id}`">
    <div class="pad">
      <p>本次签署的是{{ book.colleague.name }}手机上已阅读的笔录，校验值 <b>{{ sheet.slice(0, 8) }}</b>。内容如有改动，须重新签字。</p>
      <Pad ref="pad" v-model="strokes" :caption="me.personName" />
    </div>
    <template #actions>
      <button type="button" class="button" @click="pad?.clear()">重写</button>
      <button type="button" class="button filled" :disabled="busy || !strokes.length" @click="sign">签名完成</button>
    </template>
  </Screen>
</template>
