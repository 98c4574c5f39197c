<script setup lang="ts">
import { ref } from 'vue'
import { Hindrance, useBusy } from '../ui/feedback'
import { mayHavePasskey } from './locks'
import { setUp } from './vault'

const hasPasskey = ref(false)
void mayHavePasskey().then(may => { hasPasskey.value = may })
const [pin, repeatedPin] = [ref(''), ref('')]
const { busy, run } = useBusy()

async function setUpWithPin() {
  if (pin.value.length < 6) throw new Hindrance('解锁口令至少 6 位。')
  if (pin.value !== repeatedPin.value) throw new Hindrance('两次输入的解锁口令不一样，请重新输入。')
  await setUp(pin.value)
}
</script>

<template>
  <button v-if="hasPasskey" type="button" class="button filled" :disabled="busy" @click="run(() => setUp())">用指纹或面容解锁</button>
  <form class="card" @submit.prevent="run(setUpWithPin)">
    <p class="hint">{{ hasPasskey ? '也可以用口令，但不如指纹安全。' : '' }}口令越长越难破解，纯数字最弱。</p>
    <label class="field">解锁口令，至少 6 位<input v-model="pin" type="password" autocomplete="off"></label>
    <label class="field">再输一次<input v-model="repeatedPin" type="password" autocomplete="off"></label>
    <button class="button" :class="{ filled: !hasPasskey }" :disabled="busy">完成设置</button>
  </form>
</template>
