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
  if (pin.value.length < 6) throw new Hindrance('解锁密码至少 6 位。')
  if (pin.value !== repeatedPin.value) throw new Hindrance('两次输入的解锁密码不一致，请重新输入。')
  await setUp(pin.value)
}
</script>

<template>
  <button v-if="hasPasskey" type="button" class="button filled" :disabled="busy" @click="run(() => setUp())">使用指纹或面容解锁</button>
  <form class="card" @submit.prevent="run(setUpWithPin)">
    <p class="hint">{{ hasPasskey ? '也可使用密码，但安全性低于指纹。' : '' }}密码越长越安全，纯数字的安全性最低。</p>
    <label class="field">解锁密码，至少 6 位<input v-model="pin" type="password" autocomplete="off"></label>
    <label class="field">再次输入<input v-model="repeatedPin" type="password" autocomplete="off"></label>
    <button class="button" :class="{ filled: !hasPasskey }" :disabled="busy">完成设置</button>
  </form>
</template>
