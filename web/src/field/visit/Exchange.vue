<script setup lang="ts">
import { ref } from 'vue'
import type { Notebook } from '../notebook/notebook'
import { readCode } from '../scan/codes'
import Scanner from '../scan/Scanner.vue'
import Code from '../ui/Code.vue'
import Icon from '../ui/Icon.vue'
import { Hindrance, useBusy } from '../ui/feedback'
import Screen from '../ui/Screen.vue'

/** An exchange of codes between the two phones. The reply must come from the colleague's phone and refer to `about`. */
const props = defineProps<{
  book: Notebook, title: string, back: string, code: string, about: string, does: string, take: (code: string) => Promise<unknown>
}>()
const scanning = ref(false)
const { run } = useBusy()

const onScanned = (text: string) => run(async () => {
  const code = readCode(text)
  if (code.kind !== 'vouch' || code.personId !== props.book.colleague.personId) throw new Hindrance(`该二维码不是${props.book.colleague.name}的手机返回的。`)
  if (code.about !== props.about) throw new Hindrance('该二维码与当前步骤不符，请对方重新扫描您的二维码。')
  await props.take(text.trim())
})
</script>

<template>
  <Screen :title="title" :back="back" white>
    <div v-if="scanning" class="pad"><Scanner @read="onScanned" /></div>
    <template v-else>
      <div class="pad"><h2>请{{ book.colleague.name }}扫描此码</h2><Code :text="code" label="供同事扫描的二维码" /></div>
      <ol class="rows">
        <li class="row"><b>1</b><span class="grow">对方在“扫码”中扫描，{{ does }}</span></li>
        <li class="row"><b>2</b><span class="grow">再扫描对方手机上的二维码</span></li>
      </ol>
    </template>
    <template #actions>
      <button v-if="scanning" type="button" class="button" @click="scanning = false">再次出示二维码</button>
      <template v-else><slot /><button type="button" class="button filled" @click="scanning = true"><Icon name="scan" />扫对方的码</button></template>
    </template>
  </Screen>
</template>

<style scoped>
h2 { text-align: center; }
</style>
